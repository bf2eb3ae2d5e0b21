package io.taffrail.gateway.canary;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a small record with acks=all to its own topic and reads it back, once a second. This
 * measures what users see: the end-to-end latency, and the time during which no record arrived.
 * Per-node metrics do not reveal a broken network.
 *
 * <p>Unavailable time starts at the last record that arrived, and is counted once the next one is
 * later than {@link #LATE_NS}. Nothing is counted before the first record.
 */
public final class Canary {

    private static final Logger LOG = LoggerFactory.getLogger(Canary.class);

    /** Records are one second apart, and each may take another second. */
    static final long LATE_NS = 2_000_000_000L;

    private static final long ATTEMPT_TIMEOUT_NS = 10_000_000_000L;

    private final CanaryRecords records;
    private final Clock clock;
    private final CanaryObserver observer;

    // Guarded by this, because ticks and responses arrive on different threads.
    private boolean hasWarned;
    private boolean isInFlight;
    private long attempt;
    private long attemptBeganNs;
    private boolean hasEverArrived;
    private long lastArrivalNs;
    private long countedUpToNs;

    public Canary(CanaryRecords records, Clock clock, CanaryObserver observer) {
        this.records = records;
        this.clock = clock;
        this.observer = observer;
    }

    /** Called once a second. */
    public void tick() {
        long nowNs = clock.nanoTime();
        countLost(nowNs);
        Rejection obstacle = records.unavailability();
        if (obstacle == null) {
            send(nowNs);
        } else if (obstacle.reason() != ErrorCode.LEADER_NOT_AVAILABLE) {
            warnOnce(obstacle.message());
        }
    }

    private synchronized void countLost(long nowNs) {
        if (hasEverArrived && nowNs - lastArrivalNs > LATE_NS) {
            observer.onUnavailable(nowNs - Math.max(lastArrivalNs, countedUpToNs));
            countedUpToNs = nowNs;
        }
    }

    private synchronized void warnOnce(String message) {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(message);
        }
    }

    private void send(long nowNs) {
        long currentAttempt;
        synchronized (this) {
            if (isInFlight && nowNs - attemptBeganNs < ATTEMPT_TIMEOUT_NS) {
                return;
            }
            isInFlight = true;
            attemptBeganNs = nowNs;
            currentAttempt = ++attempt;
        }
        records.roundTrip(currentAttempt)
                .thenAccept(hasArrived -> end(currentAttempt, nowNs, hasArrived));
    }

    private synchronized void end(long which, long beganNs, boolean hasArrived) {
        if (which == attempt) {
            isInFlight = false;
        }
        if (hasArrived) {
            long nowNs = clock.nanoTime();
            countLost(nowNs);
            hasEverArrived = true;
            lastArrivalNs = nowNs;
            observer.onArrived(nowNs - beganNs);
        }
    }
}
