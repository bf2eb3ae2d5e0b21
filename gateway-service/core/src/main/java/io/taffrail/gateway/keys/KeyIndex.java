package io.taffrail.gateway.keys;

import io.taffrail.protocol.records.KeyHash;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Maps each key's hash to the offset of its latest record, in a hash table with linear probing. A
 * slot has three longs: the two halves of the hash, and the offset plus one, which is 0 in an empty
 * slot. An optional fourth is the timestamp. Deterministic, without I/O. It grows only on request,
 * so that its owner can account for the memory.
 */
public final class KeyIndex {

    public static final long NONE = -1;

    private static final int TIMESTAMP_AT = 3;
    private static final int SLOTS_FIRST = 16;
    private static final int SLOTS_MAX = Integer.MAX_VALUE / (TIMESTAMP_AT + 1) - 8;
    private static final double LOAD_FACTOR_MAX = 0.8;

    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;

    private final IndexSpace space;
    private final int width;
    private MemorySegment slots;
    private Runnable free = () -> {};
    private int slotCount = SLOTS_FIRST;
    private int size;

    public KeyIndex(IndexSpace space) {
        this(space, TIMESTAMP_AT);
    }

    private KeyIndex(IndexSpace space, int width) {
        this.space = space;
        this.width = width;
        this.slots = firstSlots();
    }

    public static KeyIndex withTimestamps(IndexSpace space) {
        return new KeyIndex(space, TIMESTAMP_AT + 1);
    }

    private MemorySegment firstSlots() {
        return MemorySegment.ofArray(new long[width * SLOTS_FIRST]);
    }

    /** The number of keys. */
    public int size() {
        return size;
    }

    public long memoryBytes() {
        return (long) slotCount * width * Long.BYTES;
    }

    /** Whether it must grow before another key is added. */
    public boolean isFull() {
        return size >= slotCount * LOAD_FACTOR_MAX;
    }

    public boolean hasRoomFor(int keys) {
        return size + keys - 1L < slotCount * LOAD_FACTOR_MAX;
    }

    /**
     * The size after {@link #grow}. While it grows, both the old and the new table are allocated.
     */
    public long grownBytes() {
        return (long) grownSlots() * width * Long.BYTES;
    }

    private int grownSlots() {
        return (int) Math.min(SLOTS_MAX, slotCount + (slotCount >> 1));
    }

    /** Returns false and changes nothing if there is no space. */
    public boolean grow() {
        IndexSpace.Block block = slotCount == SLOTS_MAX ? null : space.allocate(grownBytes());
        if (block == null) {
            return false;
        }
        MemorySegment before = slots;
        int length = length();
        slotCount = grownSlots();
        slots = block.memory();
        for (int at = 0; at < length; at += width) {
            if (before.getAtIndex(LONG, at + 2) != 0) {
                copy(
                        before,
                        at,
                        find(before.getAtIndex(LONG, at), before.getAtIndex(LONG, at + 1)));
            }
        }
        free.run();
        free = block.free();
        return true;
    }

    /** Removes all keys and frees their memory. */
    public void clear() {
        slots = firstSlots();
        slotCount = SLOTS_FIRST;
        size = 0;
        free.run();
        free = () -> {};
    }

    /**
     * Stops counting its memory, but stays readable until it is unreachable. It must not grow
     * afterwards.
     */
    public void retire() {
        if (!slots.isMapped()) {
            free.run();
            free = () -> {};
        }
    }

    private int length() {
        return width * slotCount;
    }

    private long slot(int index) {
        return slots.getAtIndex(LONG, index);
    }

    private void copy(MemorySegment source, int from, int to) {
        for (int i = 0; i < width; i++) {
            slots.setAtIndex(LONG, to + i, source.getAtIndex(LONG, from + i));
        }
    }

    public long get(KeyHash key) {
        return slot(find(key.high(), key.low()) + 2) - 1;
    }

    /** Sets the key's offset. The index must not be full. */
    public void put(KeyHash key, long offset) {
        int at = find(key.high(), key.low());
        if (slot(at + 2) == 0) {
            slots.setAtIndex(LONG, at, key.high());
            slots.setAtIndex(LONG, at + 1, key.low());
            size++;
        }
        slots.setAtIndex(LONG, at + 2, offset + 1);
    }

    /** Sets the key's offset and timestamp, in an index with timestamps. */
    public void put(KeyHash key, long offset, long timestampMs) {
        put(key, offset);
        slots.setAtIndex(LONG, find(key.high(), key.low()) + TIMESTAMP_AT, timestampMs);
    }

    /** The key must be present, and the index must have timestamps. */
    public long timestampMs(KeyHash key) {
        return slot(find(key.high(), key.low()) + TIMESTAMP_AT);
    }

    /** Receives a key of an index with timestamps. It must not add or remove keys. */
    @FunctionalInterface
    public interface Visitor {
        void visit(long keyHigh, long keyLow, long offset, long timestampMs);
    }

    /** Visits all keys of an index with timestamps, in no particular order. */
    public void forEach(Visitor visitor) {
        for (int at = 0; at < length(); at += width) {
            if (slot(at + 2) != 0) {
                visitor.visit(slot(at), slot(at + 1), slot(at + 2) - 1, slot(at + TIMESTAMP_AT));
            }
        }
    }

    /** Shifts later keys into the freed slot, so that no probe sequence ends early. */
    public void remove(KeyHash key) {
        int at = find(key.high(), key.low());
        if (slot(at + 2) != 0) {
            removeAt(at);
        }
    }

    /** Removes all keys with a lower offset. */
    public void removeBefore(long offset) {
        removeBefore(offset, _ -> true);
    }

    /** Removes the keys with a lower offset that the predicate accepts. */
    public void removeBefore(long offset, Predicate<KeyHash> isRemovable) {
        int at = 0;
        while (at < length()) {
            // After a removal, the same slot is checked again, because another key may have moved
            // into it.
            if (slot(at + 2) != 0
                    && slot(at + 2) - 1 < offset
                    && isRemovable.test(new KeyHash(slot(at), slot(at + 1)))) {
                removeAt(at);
            } else {
                at += width;
            }
        }
    }

    /** The offsets of all keys, in any order. */
    public LongStream offsets() {
        return IntStream.iterate(0, at -> at < length(), at -> at + width)
                .mapToLong(at -> slot(at + 2) - 1)
                .filter(offset -> offset >= 0);
    }

    private void removeAt(int removed) {
        int gap = removed;
        size--;
        for (int at = after(gap); slot(at + 2) != 0; at = after(at)) {
            int home = home(slot(at));
            boolean isHomeAfterGap =
                    gap <= at ? gap < home && home <= at : gap < home || home <= at;
            if (!isHomeAfterGap) {
                copy(slots, at, gap);
                gap = at;
            }
        }
        slots.setAtIndex(LONG, gap + 2, 0);
    }

    /** The key's slot, or the free slot where it belongs. */
    private int find(long high, long low) {
        int at = home(high);
        while (slot(at + 2) != 0 && (slot(at) != high || slot(at + 1) != low)) {
            at = after(at);
        }
        return at;
    }

    private int home(long high) {
        return width * (int) Math.unsignedMultiplyHigh(high, slotCount);
    }

    private int after(int at) {
        int next = at + width;
        return next == length() ? 0 : next;
    }
}
