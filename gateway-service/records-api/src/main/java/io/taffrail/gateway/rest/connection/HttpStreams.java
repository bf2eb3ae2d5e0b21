package io.taffrail.gateway.rest.connection;

import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.memory.Spool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the open streams (server-sent events and NDJSON), and refuses more than the maximum. Any
 * thread.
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

    /** Stores what the clients have not read yet. */
    public Spool spool() {
        return spool;
    }

    /** The place of one stream, until it is closed. */
    @FunctionalInterface
    public interface Room extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * @param isTakenOver whether Tomcat releases the request; otherwise the stream takes several
     *     places
     * @throws ProblemException when there is no room for another one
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

    /** How many may be open. */
    public int max() {
        return bound.max();
    }

    /** How many were refused because so many were open. */
    public long refused() {
        return refused.get();
    }
}
