package io.taffrail.gateway.stream;

/**
 * The bounds of streaming reads.
 *
 * @param fetchBytes what one fetch may bring
 * @param fetchWaitMs how long a fetch at the end of a partition waits for records
 * @param ringBytes the record batches kept for subscribers of one partition that are slightly
 *     behind
 * @param memoryBytes what is kept for those of all partitions together, half for batches and half
 *     for their encodings; as much again is for subscribers that are further behind
 */
public record FeedLimits(int fetchBytes, int fetchWaitMs, long ringBytes, long memoryBytes) {

    private static final int FETCH_BYTES_MIN = 16 * 1024;

    /** A chunk, its records' offsets, and two encodings, of which each takes more than it. */
    private static final int MEMORY_PER_FETCHED_BYTE = 4;

    private static final int LONE_READS_MAX = 64;

    /** Bounds for one partition alone. */
    public FeedLimits(int fetchBytes, int fetchWaitMs, long ringBytes) {
        this(fetchBytes, fetchWaitMs, ringBytes, Long.MAX_VALUE);
    }

    /** The cached encodings of all partitions. */
    long encodedBytes() {
        return memoryBytes / 2;
    }

    /** The batches that are kept of one partition when so many are followed. */
    long batchBytesOf(int partitions) {
        return memoryBytesOf(partitions) / 2;
    }

    /** What is kept of one partition when so many are followed. */
    long memoryBytesOf(int partitions) {
        return memoryBytes / Math.max(1, partitions);
    }

    /**
     * What one fetch may bring when so many partitions are followed, each by a fetch of its own.
     */
    int fetchBytesOf(int partitions) {
        long share = memoryBytesOf(partitions) / MEMORY_PER_FETCHED_BYTE;
        return (int) Math.clamp(share, Math.min(FETCH_BYTES_MIN, fetchBytes), fetchBytes);
    }

    /** How many subscribers that are behind may hold a chunk of their own at a time. */
    int catchUpReads() {
        return (int)
                Math.clamp(memoryBytes / MEMORY_PER_FETCHED_BYTE / fetchBytes, 1, LONE_READS_MAX);
    }
}
