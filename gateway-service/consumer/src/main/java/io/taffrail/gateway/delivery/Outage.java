package io.taffrail.gateway.delivery;

import io.taffrail.kernel.runtime.Backoff;

/** The failures since the last delivery that may be the endpoint's, and the pace of its probes. */
final class Outage {
    private static final Backoff PAUSES = new Backoff(10, 2_000);

    /** The first failed request. The success of an earlier one does not end the outage. */
    final long firstSequence;

    final long startMs;
    final AgeLimit ageLimit = new AgeLimit();
    private int failures;
    private boolean isProbing;
    private boolean isThrottled;
    private int pauses;
    private long pauseEndMs = Long.MIN_VALUE;
    private int probesMax = 1;

    Outage(long firstSequence, long startMs) {
        this.firstSequence = firstSequence;
        this.startMs = startMs;
    }

    boolean isProbing() {
        return isProbing;
    }

    long pauseEndMs() {
        return isProbing ? pauseEndMs : Long.MIN_VALUE;
    }

    int probesMax() {
        return probesMax;
    }

    /** Requests that fail within one pause double it once. */
    void pause(ResultKind kind, long nowMs) {
        isThrottled = kind == ResultKind.UNAVAILABLE;
        isProbing = isProbing || isThrottled || ++failures > 1;
        probesMax = 1;
        if (isProbing && nowMs >= pauseEndMs) {
            pauseEndMs = nowMs + PAUSES.delayMs(++pauses);
        }
    }

    /**
     * An endpoint can reject bad records during an outage, so they do not end it. A series of them
     * must still pass at the full rate, or at the endpoint's rate limit.
     */
    void onBadRecord(int concurrency) {
        probesMax = Math.min(concurrency, probesMax + 1);
        if (isThrottled) {
            pauses = 0;
        }
    }
}
