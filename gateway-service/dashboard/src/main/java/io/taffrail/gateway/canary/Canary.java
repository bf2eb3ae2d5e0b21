package io.taffrail.gateway.canary;

import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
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

    private static final long GIVEN_UP_NS = 10_000_000_000L;

    private final CanaryRecords records;
    private final Clock clock;
    private final CanaryObserver observer;

    // Guarded by this, because ticks and responses arrive on different threads.
    private boolean hasComplained;
    private boolean isUnderWay;
    private long attempt;
    private long attemptBeganNs;
    private boolean hasEverCome;
    private long lastCameNs;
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
        Rejected obstacle = records.obstacle();
        if (obstacle == null) {
            send(nowNs);
        } else if (obstacle.reason() != ErrorCode.LEADER_NOT_AVAILABLE) {
            complain(obstacle.message());
        }
    }

    private synchronized void countLost(long nowNs) {
        if (hasEverCome && nowNs - lastCameNs > LATE_NS) {
            observer.onLost(nowNs - Math.max(lastCameNs, countedUpToNs));
            countedUpToNs = nowNs;
        }
    }

    private synchronized void complain(String message) {
        if (!hasComplained) {
            hasComplained = true;
            LOG.warn(message);
        }
    }

    private void send(long nowNs) {
        long mine;
        synchronized (this) {
            if (isUnderWay && nowNs - attemptBeganNs < GIVEN_UP_NS) {
                return;
            }
            isUnderWay = true;
            attemptBeganNs = nowNs;
            mine = ++attempt;
        }
        records.pass(mine).thenAccept(hasCome -> end(mine, nowNs, hasCome));
    }

    private synchronized void end(long which, long beganNs, boolean hasCome) {
        if (which == attempt) {
            isUnderWay = false;
        }
        if (hasCome) {
            long nowNs = clock.nanoTime();
            countLost(nowNs);
            hasEverCome = true;
            lastCameNs = nowNs;
            observer.onCame(nowNs - beganNs);
        }
    }
}
