package io.taffrail.gateway.delivery;

import io.taffrail.kernel.runtime.Backoff;

/** The pauses between requests while an endpoint is {@link ResultKind#UNAVAILABLE}. */
final class Slowdown {
    private static final Backoff PAUSES = new Backoff(10, 2_000);

    /** The first failed request. The response to an earlier one does not end the slowdown. */
    final long firstSequence;

    final long startMs;

    /** Whether a connection failed, which shows an outage and not a rate limit. */
    boolean isOutage;

    private int pauses;
    private long pauseEndMs;

    Slowdown(long firstSequence, long startMs) {
        this.firstSequence = firstSequence;
        this.startMs = startMs;
        pause(startMs);
    }

    long pauseEndMs() {
        return pauseEndMs;
    }

    void pause(long nowMs) {
        pauseEndMs = nowMs + PAUSES.delayMs(++pauses);
    }
}
