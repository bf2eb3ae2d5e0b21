package io.taffrail.gateway.keys;

/**
 * The hash with which Kafka's Java client partitions keys, so that a key goes to the same partition
 * through every API. This is Austin Appleby's 32-bit MurmurHash2, with Kafka's seed.
 */
public final class Murmur2 {

    private static final int SEED = 0x9747b28c;
    private static final int MULTIPLIER = 0x5bd1e995;
    private static final int SHIFT = 24;

    private Murmur2() {}

    /** The key's partition among {@code partitionCount} partitions. */
    public static int partition(byte[] key, int partitionCount) {
        return (hash(key) & 0x7fffffff) % partitionCount;
    }

    /** The 32-bit hash. Only the lower 31 bits determine a key's partition. */
    public static int hash(byte[] data) {
        int length = data.length;
        int h = SEED ^ length;
        int wholeWords = length / 4;
        for (int i = 0; i < wholeWords; i++) {
            int at = i * 4;
            int k =
                    (data[at] & 0xff)
                            | (data[at + 1] & 0xff) << 8
                            | (data[at + 2] & 0xff) << 16
                            | (data[at + 3] & 0xff) << 24;
            k *= MULTIPLIER;
            k ^= k >>> SHIFT;
            k *= MULTIPLIER;
            h = h * MULTIPLIER ^ k;
        }
        int tail = wholeWords * 4;
        int left = length - tail;
        if (left >= 3) {
            h ^= (data[tail + 2] & 0xff) << 16;
        }
        if (left >= 2) {
            h ^= (data[tail + 1] & 0xff) << 8;
        }
        if (left >= 1) {
            h ^= data[tail] & 0xff;
            h *= MULTIPLIER;
        }
        h ^= h >>> 13;
        h *= MULTIPLIER;
        return h ^ h >>> 15;
    }
}
