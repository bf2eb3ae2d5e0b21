package io.taffrail.simulation.cluster;

/**
 * The values of records: the id of the producer, and the number of records that it has written to
 * the partition before.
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

    /** The key that the record has in a compacted topic: each is written a few times. */
    public static byte[] key(long value) {
        int key = number(value) / WRITES_OF_A_KEY;
        return new byte[] {(byte) producer(value), (byte) (key >> 8), (byte) key};
    }

    /** Whether it deletes its key in a compacted topic, for good. */
    public static boolean isTombstone(long value) {
        return number(value) % WRITES_OF_A_KEY == WRITES_OF_A_KEY - 1;
    }

    public static String describe(long value) {
        return "record " + number(value) + " of producer " + producer(value);
    }
}
