package io.taffrail.gateway.stream;

/**
 * The limits of streaming reads.
 *
 * @param fetchBytes the maximum size of one fetch
 * @param fetchWaitMs how long a fetch at the end of a partition waits for records
 * @param ringBytes the record batches buffered for one partition's subscribers that are slightly
 *     behind
 * @param memoryBytes the buffer limit for all partitions together, half for batches and half for
 *     their encodings; the same amount again is available to subscribers that are further behind
 */
public record FeedLimits(int fetchBytes, int fetchWaitMs, long ringBytes, long memoryBytes) {

    private static final int FETCH_BYTES_MIN = 16 * 1024;

    /**
     * Covers a chunk, its record offsets, and two encodings, each of which is larger than the
     * chunk.
     */
    private static final int MEMORY_PER_FETCHED_BYTE = 4;

    private static final int CATCH_UP_READS_MAX = 64;

    /** Limits with no total across partitions. */
    public FeedLimits(int fetchBytes, int fetchWaitMs, long ringBytes) {
        this(fetchBytes, fetchWaitMs, ringBytes, Long.MAX_VALUE);
    }

    /** The cached encodings of all partitions. */
    long encodedBytes() {
        return memoryBytes / 2;
    }

    /** The limit for one partition's buffered batches, given the number of streamed partitions. */
    long batchBytesOf(int partitions) {
        return memoryBytesOf(partitions) / 2;
    }

    /** One partition's share of the memory, given the number of streamed partitions. */
    long memoryBytesOf(int partitions) {
        return memoryBytes / Math.max(1, partitions);
    }

    /**
     * The maximum size of one fetch, given the number of streamed partitions, each of which has its
     * own fetch.
     */
    int fetchBytesOf(int partitions) {
        long share = memoryBytesOf(partitions) / MEMORY_PER_FETCHED_BYTE;
        return (int) Math.clamp(share, Math.min(FETCH_BYTES_MIN, fetchBytes), fetchBytes);
    }

    /** How many lagging subscribers may hold their own chunk at the same time. */
    int catchUpReads() {
        return (int)
                Math.clamp(
                        memoryBytes / MEMORY_PER_FETCHED_BYTE / fetchBytes, 1, CATCH_UP_READS_MAX);
    }
}
