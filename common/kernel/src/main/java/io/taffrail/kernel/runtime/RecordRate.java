package io.taffrail.kernel.runtime;

/**
 * A token bucket for a limit in records per second, which may change with every call. Times are
 * monotonic. Thread-safe.
 */
public final class RecordRate {

    private final long burstMs;

    /** The time by which the records so far would have been sent at an even pace. */
    private double paidUntilMs = Double.NEGATIVE_INFINITY;

    private double lastPerSecond;

    /**
     * @param burstMs how much unused time it saves. One record is always allowed at once
     */
    public RecordRate(long burstMs) {
        this.burstMs = burstMs;
    }

    /** How many records may be sent now. */
    public synchronized int available(double perSecond, long nowMs) {
        double elapsedMs = (double) nowMs - start(perSecond, nowMs);
        return elapsedMs < 0 ? 0 : (int) (1 + elapsedMs * perSecond / 1_000);
    }

    /** A negative count returns records that were not sent. */
    public synchronized void spend(int records, double perSecond, long nowMs) {
        paidUntilMs = start(perSecond, nowMs) + records * 1_000.0 / perSecond;
    }

    /** When the next record may be sent. */
    public synchronized long nextMs() {
        return (long) Math.ceil(paidUntilMs);
    }

    /** Records that were sent in advance are paid for at the current limit. */
    private double start(double perSecond, long nowMs) {
        if (perSecond != lastPerSecond && paidUntilMs > (double) nowMs) {
            paidUntilMs =
                    (double) nowMs + (paidUntilMs - (double) nowMs) * lastPerSecond / perSecond;
        }
        lastPerSecond = perSecond;
        return Math.max(paidUntilMs, (double) (nowMs - burstMs));
    }
}
