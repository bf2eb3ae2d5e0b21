package io.taffrail.broker.api;

/**
 * How many more records a fetch response can take, by its limits, the quota and the free memory.
 */
final class ResponseRoom {

    /** The maximum regardless of the request, like Kafka's broker setting fetch.max.bytes. */
    static final int BYTES_MAX = 55 * 1024 * 1024;

    /**
     * Downloaded records are copied into the response, whereas local ones are sent from their file.
     */
    private static final int REMOTE_BYTES_MAX = 8 << 20;

    /** The number of partitions that return records while slow clients hold all response memory. */
    private static final int SHORT_RESPONSE_PARTITIONS = 8;

    private int bytesLeft;
    private int remoteBytesLeft;
    private int partitionsLeft;
    private boolean takesAnyBatch;

    ResponseRoom(int requestedBytes, int quotaBytes, boolean isShortOfMemory) {
        bytesLeft = Math.min(Math.min(requestedBytes, quotaBytes), BYTES_MAX);
        remoteBytesLeft = isShortOfMemory ? 0 : REMOTE_BYTES_MAX;
        partitionsLeft = isShortOfMemory ? SHORT_RESPONSE_PARTITIONS : Integer.MAX_VALUE;
        takesAnyBatch = quotaBytes > 0;
    }

    /** The first batch may exceed the limits, or it could never be read. */
    boolean takesAnyBatch() {
        return takesAnyBatch;
    }

    int bytesFor(int partitionBytesMax, boolean isRemote) {
        boolean isFull = partitionsLeft == 0 || (isRemote && remoteBytesLeft <= 0);
        return isFull ? 0 : Math.max(0, Math.min(bytesLeft, partitionBytesMax));
    }

    /** Counts the records of one partition. */
    void take(int bytes, boolean isRemote) {
        if (bytes > 0) {
            bytesLeft -= bytes;
            remoteBytesLeft -= isRemote ? bytes : 0;
            partitionsLeft--;
            takesAnyBatch = false;
        }
    }
}
