package io.taffrail.copy.run;

/**
 * The limits of one run.
 *
 * @param workers how many partitions are copied at once
 * @param objectBytes the size at which an object is complete; each worker buffers one
 * @param indexObjects how many objects an index lists
 * @param listedObjectsMax a backup with more objects is compared with a listing only once a day
 * @param timeoutMs how long a request to the cluster is retried
 * @param transactionTimeoutMs how long a backup waits for an open transaction
 * @param checkpointMs how often a backup saves its progress
 * @param bytesPerSecond the rate at which records are copied, or 0 for no limit
 */
public record Limits(
        int workers,
        int objectBytes,
        int indexObjects,
        int listedObjectsMax,
        long timeoutMs,
        long transactionTimeoutMs,
        long checkpointMs,
        long bytesPerSecond) {

    /** This many small objects at the end of a partition are copied again, into one. */
    public static final int SMALL_OBJECTS_MAX = 32;

    /** A transaction can stay open for 15 minutes by default. */
    public static Limits of(int workers, long timeoutMs, long bytesPerSecond) {
        return new Limits(
                workers,
                8 << 20,
                1_024,
                20_000,
                timeoutMs,
                timeoutMs + 15 * 60_000,
                30_000,
                bytesPerSecond);
    }

    /** An object below this size is copied again, together with its successors. */
    public boolean isSmall(int bytes) {
        return bytes < objectBytes / SMALL_OBJECTS_MAX;
    }
}
