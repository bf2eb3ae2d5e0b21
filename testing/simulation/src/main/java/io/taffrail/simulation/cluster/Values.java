package io.taffrail.simulation.cluster;

/**
 * Encodes record values: the producer id, and the number of records that the producer has
 * previously written to the partition.
 */
public final class Values {

    private static final int IDEMPOTENT = 1 << 20;
    private static final int WRITES_OF_A_KEY = 5;

    private Values() {}

    public static long of(int producer, boolean isIdempotent, int number) {
        return (long) (isIdempotent ? producer | IDEMPOTENT : producer) << 32 | number;
    }

    public static int producer(long value) {
        return (int) (value >>> 32) & ~IDEMPOTENT;
    }

    static boolean isIdempotent(long value) {
        return (value >>> 32 & IDEMPOTENT) != 0;
    }

    static int number(long value) {
        return (int) value;
    }

    /** The record's key in a compacted topic. Each key is written a few times. */
    public static byte[] key(long value) {
        int key = number(value) / WRITES_OF_A_KEY;
        return new byte[] {(byte) producer(value), (byte) (key >> 8), (byte) key};
    }

    /** Whether the record is a tombstone in a compacted topic. Its key is never written again. */
    public static boolean isTombstone(long value) {
        return number(value) % WRITES_OF_A_KEY == WRITES_OF_A_KEY - 1;
    }

    public static String describe(long value) {
        return "record " + number(value) + " of producer " + producer(value);
    }
}
