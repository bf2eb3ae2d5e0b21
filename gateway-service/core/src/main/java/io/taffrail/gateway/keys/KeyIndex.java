package io.taffrail.gateway.keys;

import io.taffrail.protocol.records.KeyHash;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.function.Predicate;

/**
 * The offset of each key's latest record, by the key's hash. A slot has three numbers: the two
 * halves of the hash, and the offset plus one, which is 0 in an empty slot. A fourth may be the
 * timestamp. A key is in the first free slot from the place on that its hash gives. Pure; grows
 * only when it is told to, so that its owner can count the memory.
 */
public final class KeyIndex {

    public static final long NONE = -1;

    private static final int TIMESTAMP_AT = 3;
    private static final int SLOTS_FIRST = 16;
    private static final int SLOTS_MAX = Integer.MAX_VALUE / (TIMESTAMP_AT + 1) - 8;
    private static final double FILLED_MAX = 0.8;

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

    /** How many keys it has. */
    public int size() {
        return size;
    }

    public long memoryBytes() {
        return (long) slotCount * width * Long.BYTES;
    }

    /** Whether it has to grow before another key is put. */
    public boolean isFull() {
        return size >= slotCount * FILLED_MAX;
    }

    public boolean hasRoomFor(int keys) {
        return size + keys - 1L < slotCount * FILLED_MAX;
    }

    /** What it takes after {@link #grow}, during which it takes both. */
    public long grownBytes() {
        return (long) grownSlots() * width * Long.BYTES;
    }

    private int grownSlots() {
        return (int) Math.min(SLOTS_MAX, slotCount + (slotCount >> 1));
    }

    /** Returns false, and stays as it is, when there is no room. */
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

    /** Replaces the key's offset. Only while it is not full. */
    public void put(KeyHash key, long offset) {
        int at = find(key.high(), key.low());
        if (slot(at + 2) == 0) {
            slots.setAtIndex(LONG, at, key.high());
            slots.setAtIndex(LONG, at + 1, key.low());
            size++;
        }
        slots.setAtIndex(LONG, at + 2, offset + 1);
    }

    /** The same in an index with timestamps. */
    public void put(KeyHash key, long offset, long timestampMs) {
        put(key, offset);
        slots.setAtIndex(LONG, find(key.high(), key.low()) + TIMESTAMP_AT, timestampMs);
    }

    /** Only for a key that is in an index with timestamps. */
    public long timestampMs(KeyHash key) {
        return slot(find(key.high(), key.low()) + TIMESTAMP_AT);
    }

    /** Closes the gap, so that no search ends early. */
    public void remove(KeyHash key) {
        int at = find(key.high(), key.low());
        if (slot(at + 2) != 0) {
            removeAt(at);
        }
    }

    /** Removes all keys whose offset is before that one. */
    public void removeBefore(long offset) {
        removeBefore(offset, _ -> true);
    }

    /** The same for the keys that the predicate accepts. */
    public void removeBefore(long offset, Predicate<KeyHash> isRemovable) {
        int at = 0;
        while (at < length()) {
            // What is moved into the gap is looked at next.
            if (slot(at + 2) != 0
                    && slot(at + 2) - 1 < offset
                    && isRemovable.test(new KeyHash(slot(at), slot(at + 1)))) {
                removeAt(at);
            } else {
                at += width;
            }
        }
    }

    private void removeAt(int removed) {
        int gap = removed;
        size--;
        for (int at = after(gap); slot(at + 2) != 0; at = after(at)) {
            int home = home(slot(at));
            boolean isHomeBehindGap =
                    gap <= at ? gap < home && home <= at : gap < home || home <= at;
            if (!isHomeBehindGap) {
                copy(slots, at, gap);
                gap = at;
            }
        }
        slots.setAtIndex(LONG, gap + 2, 0);
    }

    /** Where the key is, or the free slot where it belongs. */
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
