package io.taffrail.gateway.keys;

import io.taffrail.protocol.records.KeyHash;

/**
 * The offset of each key's latest record, by the key's hash. A slot of the array has three numbers:
 * the two halves of the hash, and the offset plus one, which is 0 in an empty slot. A key is in the
 * first free slot from the place on that its hash gives. Pure; grows only when it is told to, so
 * that its owner can count the memory.
 */
public final class KeyIndex {

    public static final long NONE = -1;

    private static final int SLOT = 3;
    private static final int SLOTS_FIRST = 16;
    private static final int SLOTS_MAX = Integer.MAX_VALUE / SLOT - 8;
    private static final double FILLED_MAX = 0.8;

    private long[] slots = new long[SLOT * SLOTS_FIRST];
    private int slotCount = SLOTS_FIRST;
    private int size;

    /** How many keys it has. */
    public int size() {
        return size;
    }

    public long memoryBytes() {
        return (long) slotCount * SLOT * Long.BYTES;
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
        return (long) grownSlots() * SLOT * Long.BYTES;
    }

    private int grownSlots() {
        return (int) Math.min(SLOTS_MAX, slotCount + (slotCount >> 1));
    }

    public void grow() {
        long[] before = slots;
        slotCount = grownSlots();
        slots = new long[SLOT * slotCount];
        for (int at = 0; at < before.length; at += SLOT) {
            if (before[at + 2] != 0) {
                int free = find(before[at], before[at + 1]);
                System.arraycopy(before, at, slots, free, SLOT);
            }
        }
    }

    public long get(KeyHash key) {
        return slots[find(key.high(), key.low()) + 2] - 1;
    }

    /** Replaces the key's offset. Only while it is not full. */
    public void put(KeyHash key, long offset) {
        int at = find(key.high(), key.low());
        if (slots[at + 2] == 0) {
            slots[at] = key.high();
            slots[at + 1] = key.low();
            size++;
        }
        slots[at + 2] = offset + 1;
    }

    /** Closes the gap, so that no search ends early. */
    public void remove(KeyHash key) {
        int at = find(key.high(), key.low());
        if (slots[at + 2] != 0) {
            removeAt(at);
        }
    }

    /** Removes all keys whose offset is before that one. */
    public void removeBefore(long offset) {
        int at = 0;
        while (at < slots.length) {
            // What is moved into the gap is looked at next.
            if (slots[at + 2] != 0 && slots[at + 2] - 1 < offset) {
                removeAt(at);
            } else {
                at += SLOT;
            }
        }
    }

    private void removeAt(int removed) {
        int gap = removed;
        size--;
        for (int at = after(gap); slots[at + 2] != 0; at = after(at)) {
            int home = home(slots[at]);
            boolean isHomeBehindGap =
                    gap <= at ? gap < home && home <= at : gap < home || home <= at;
            if (!isHomeBehindGap) {
                System.arraycopy(slots, at, slots, gap, SLOT);
                gap = at;
            }
        }
        slots[gap + 2] = 0;
    }

    /** Where the key is, or the free slot where it belongs. */
    private int find(long high, long low) {
        int at = home(high);
        while (slots[at + 2] != 0 && (slots[at] != high || slots[at + 1] != low)) {
            at = after(at);
        }
        return at;
    }

    private int home(long high) {
        return SLOT * (int) Math.unsignedMultiplyHigh(high, slotCount);
    }

    private int after(int at) {
        int next = at + SLOT;
        return next == slots.length ? 0 : next;
    }
}
