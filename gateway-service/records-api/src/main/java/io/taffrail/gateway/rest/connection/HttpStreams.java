package io.taffrail.gateway.rest.connection;

import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.memory.Spool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the open streams (server-sent events and NDJSON), and rejects those beyond the limit.
 * Thread-safe.
 */
public final class HttpStreams {

    private static final int KEPT_REQUEST = 16;

    private final ConnectionBound bound;
    private final Spool spool;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong refused = new AtomicLong();

    public HttpStreams(ConnectionBound bound, Spool spool) {
        this.bound = bound;
        this.spool = spool;
    }

    /** Stores output that clients have not read yet. */
    public Spool spool() {
        return spool;
    }

    /** The slot of one stream, held until it is closed. */
    @FunctionalInterface
    public interface Room extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * @param isTakenOver whether Tomcat releases the request; otherwise the stream counts as
     * several
     * @throws ProblemException if the limit is reached
     */
    public Room enter(boolean isTakenOver) {
        int count = isTakenOver ? 1 : KEPT_REQUEST;
        // A single stream is always accepted.
        if (open.getAndAdd(count) >= bound.max()) {
            open.addAndGet(-count);
            refused.incrementAndGet();
            throw new ProblemException(bound.refusal());
        }
        return () -> open.addAndGet(-count);
    }

    public int count() {
        return open.get();
    }

    /** The maximum number of open streams. */
    public int max() {
        return bound.max();
    }

    /** The number of streams rejected because of the limit. */
    public long refused() {
        return refused.get();
    }
}
