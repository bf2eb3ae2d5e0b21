package io.taffrail.broker.storage.compact;

import io.taffrail.protocol.records.KeyHash;

/**
 * A fixed-size map from each key that a compaction has seen to its last offset. Keys are identified
 * by their {@link KeyHash}.
 */
public final class KeyOffsets {

    public static final int BYTES_PER_KEY = 24;

    private static final int LONGS_PER_KEY = BYTES_PER_KEY / Long.BYTES;

    /** Three longs per slot: the hash, and the offset plus one, so that zero marks a free slot. */
    private final long[] slots;

    private final int slotCount;
    private final int keysMax;
    private int keyCount;

    /**
     * @param bytesMax the maximum size of the table
     * @param keysWanted the maximum possible number of keys
     * @param fillMax the maximum load factor, below 1
     */
    public KeyOffsets(long bytesMax, long keysWanted, double fillMax) {
        long affordable =
                Math.min(bytesMax / BYTES_PER_KEY, (Integer.MAX_VALUE - 8) / LONGS_PER_KEY);
        long wanted = (long) Math.ceil(keysWanted / fillMax) + 1;
        slotCount = (int) Math.max(2, Math.min(affordable, wanted));
        keysMax = (int) Math.clamp((long) (slotCount * fillMax), 1, slotCount - 1);
        slots = new long[slotCount * LONGS_PER_KEY];
    }

    /**
     * Records a key's offset, which must be higher than all earlier ones.
     *
     * @return false if the table has no room for another key
     */
    public boolean put(KeyHash key, long offset) {
        int at = slotOf(key);
        if (slots[at + 2] == 0) {
            if (keyCount == keysMax) {
                return false;
            }
            keyCount++;
            slots[at] = key.high();
            slots[at + 1] = key.low();
        }
        slots[at + 2] = offset + 1;
        return true;
    }

    /** The last offset of the key, or -1 if it is absent. */
    public long offsetOf(KeyHash key) {
        return slots[slotOf(key) + 2] - 1;
    }

    /** The key's slot, or the free slot where it would be inserted. */
    private int slotOf(KeyHash key) {
        int slot = (int) Math.unsignedMultiplyHigh(key.high(), slotCount);
        int at = slot * LONGS_PER_KEY;
        while (slots[at + 2] != 0 && (slots[at] != key.high() || slots[at + 1] != key.low())) {
            at += LONGS_PER_KEY;
            at = at == slots.length ? 0 : at;
        }
        return at;
    }

    public int keyCount() {
        return keyCount;
    }

    /** The capacity in keys. */
    public int keysMax() {
        return keysMax;
    }
}
