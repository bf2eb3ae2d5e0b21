package io.taffrail.gateway.app;

/**
 * The gateway's memory limits for clients, as fractions of the heap. They leave enough memory for
 * the rest of the process even when all of them are reached.
 *
 * @param heapBytes the maximum heap size
 */
public record MemoryShares(long heapBytes) {

    /** An idle WebSocket or event stream uses half of this. */
    private static final int CONNECTION_BYTES = 8 * 1024;

    /**
     * Covers a member of a small group that reads one topic, including its state in the
     * coordinator.
     */
    private static final int CONSUMER_BYTES = 8 * 1024;

    /** The maximum number of open WebSockets. */
    public int sockets() {
        return count(heapBytes / 3 / CONNECTION_BYTES);
    }

    /** The maximum number of open server-sent event and NDJSON streams. */
    public int streams() {
        return count(heapBytes / 6 / CONNECTION_BYTES);
    }

    /** The maximum number of REST consumer instances. */
    public int consumers() {
        return count(heapBytes / 3 / CONSUMER_BYTES);
    }

    /** The limit for records in all poll responses in progress. */
    public long polledBytes() {
        return heapBytes / 8;
    }

    /**
     * The limit for records buffered for subscribers that are slightly behind; see {@code
     * FeedLimits}.
     */
    public long feedBytes() {
        return heapBytes / 16;
    }

    /** The limit for the keys of compacted topics that are queried as tables. */
    public long tableBytes() {
        return heapBytes / 16;
    }

    /** The limit for the idempotency keys that this gateway holds. */
    public long keyBytes() {
        return heapBytes / 8;
    }

    /** The limit for webhook bodies and connections. The cap limits their file descriptors. */
    public long webhookBytes() {
        return Math.min(heapBytes / 8, 128L << 20);
    }

    /** The limit for the targets of webhooks, beyond which none can be added. */
    public long targetBytes() {
        return heapBytes / 8;
    }

    /** The limit for the bodies of inbound requests whose signatures are not verified yet. */
    public long unverifiedBytes() {
        return heapBytes / 16;
    }

    /** The maximum number of such requests: about a sixth of all requests in progress. */
    public int unverifiedRequests() {
        return Math.max(16, count(heapBytes >> 21));
    }

    /** The limit for records that SQL statements are reading. */
    public long scannedBytes() {
        return heapBytes / 16;
    }

    /**
     * The limit for the engine of each SQL statement. The engine runs in a separate process, which
     * uses up to 256 MB in addition.
     */
    public long statementBytes() {
        return heapBytes / 4;
    }

    /**
     * The limit for output buffered on the heap for WebSocket and stream clients that are not
     * reading.
     */
    public long unreadBytes() {
        return heapBytes / 32;
    }

    private static int count(long value) {
        return (int) Math.clamp(value, 1, Integer.MAX_VALUE);
    }
}
