package io.taffrail.gateway.app;

/**
 * How much memory clients may take in a gateway, as shares of the heap. The shares leave enough
 * memory for the rest of the process, also when all of them are used up.
 *
 * @param heapBytes the most that the heap may grow to
 */
public record MemoryShares(long heapBytes) {

    /** An idle WebSocket or event stream takes half of it. */
    private static final int CONNECTION_BYTES = 8 * 1024;

    /** A member of a small group that reads one topic, and what its coordinator knows of it. */
    private static final int CONSUMER_BYTES = 8 * 1024;

    /** How many WebSockets may be open. */
    public int sockets() {
        return count(heapBytes / 3 / CONNECTION_BYTES);
    }

    /** How many streams of server-sent events and NDJSON may be open. */
    public int streams() {
        return count(heapBytes / 6 / CONNECTION_BYTES);
    }

    /** How many instances of REST consumers there may be. */
    public int consumers() {
        return count(heapBytes / 3 / CONSUMER_BYTES);
    }

    /** The records of all polls that are being answered. */
    public long polledBytes() {
        return heapBytes / 8;
    }

    /**
     * The records that are kept for subscribers that are slightly behind; see {@code FeedLimits}.
     */
    public long feedBytes() {
        return heapBytes / 16;
    }

    /** The keys of compacted topics that are asked for as tables. */
    public long tableBytes() {
        return heapBytes / 16;
    }

    /** The idempotency keys that the gateway has. */
    public long keyBytes() {
        return heapBytes / 8;
    }

    /** The bodies and connections of webhooks. The cap limits their file descriptors. */
    public long webhookBytes() {
        return Math.min(heapBytes / 8, 128L << 20);
    }

    /** The records that statements in SQL are reading. */
    public long scannedBytes() {
        return heapBytes / 16;
    }

    /**
     * What the engine of each of these statements may take, in a process of its own; that takes up
     * to 256 MB beside it.
     */
    public long statementBytes() {
        return heapBytes / 4;
    }

    /** The bytes that are kept on the heap for clients of sockets and streams that do not read. */
    public long unreadBytes() {
        return heapBytes / 32;
    }

    private static int count(long value) {
        return (int) Math.clamp(value, 1, Integer.MAX_VALUE);
    }
}
