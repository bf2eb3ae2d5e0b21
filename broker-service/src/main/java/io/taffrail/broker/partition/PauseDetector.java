package io.taffrail.broker.partition;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Detects process pauses, after which this broker's metadata cannot be trusted. A paused process
 * resumes with requests in its sockets and with leaderships that may have moved, so it acknowledges
 * nothing until it has refreshed its metadata from the controller. A late tick reveals the pause,
 * whichever thread checks first.
 *
 * <p>Trust is restored per loop, after the loop has applied the refreshed metadata. Requests that
 * were queued before it are still rejected.
 */
public final class PauseDetector {

    private final Clock clock;
    private final AtomicInteger pauseCount = new AtomicInteger();
    private final Map<Loop, Integer> confirmed = new ConcurrentHashMap<>();
    private volatile long silenceMaxNs;
    private volatile long lastTickNs;

    /**
     * @param silenceMaxMs the maximum time between ticks; well below the timeout after which the
     *     controller moves an unresponsive node's leaderships
     */
    public PauseDetector(Clock clock, long silenceMaxMs) {
        this.clock = clock;
        this.silenceMaxNs = silenceMaxMs * 1_000_000;
        this.lastTickNs = clock.nanoTime();
    }

    /** Detects no pause until {@link #setPauseLimit} is called. */
    public PauseDetector(Clock clock) {
        this(clock, Long.MAX_VALUE / 1_000_000);
    }

    /** Changes the maximum time between ticks. */
    public void setPauseLimit(long silenceMaxMs) {
        silenceMaxNs = silenceMaxMs * 1_000_000;
    }

    /**
     * Call several times per allowed interval.
     *
     * @return whether the metadata is untrusted and must be refreshed from the controller
     */
    public boolean tick() {
        detectPause();
        lastTickNs = clock.nanoTime();
        return pauseCount.get() > 0 && !isConfirmedOnAllLoops();
    }

    private boolean isConfirmedOnAllLoops() {
        int now = pauseCount.get();
        return !confirmed.isEmpty() && confirmed.values().stream().allMatch(each -> each == now);
    }

    private void detectPause() {
        long last = lastTickNs;
        boolean isLate = clock.nanoTime() - last > silenceMaxNs;
        if (isLate) {
            synchronized (this) {
                // Only one of the threads that detect the same pause counts it.
                if (lastTickNs == last) {
                    pauseCount.incrementAndGet();
                    lastTickNs = clock.nanoTime();
                }
            }
        }
    }

    /** Whether that loop's partitions have applied the metadata since the last pause. */
    boolean isTrusted(Loop loop) {
        detectPause();
        return confirmed.getOrDefault(loop, 0) == pauseCount.get();
    }

    /**
     * The error for requests that arrive in the meantime; clients refresh their metadata and retry.
     */
    static Rejection rejection(PartitionId id) {
        return new Rejection(
                ErrorCode.NOT_LEADER_OR_FOLLOWER,
                "this broker was paused and is confirming with the controller that it still leads "
                        + id);
    }

    /** The number of detected pauses. Read it before querying the controller. */
    public int pauseCount() {
        return pauseCount.get();
    }

    /**
     * Restores trust. Call when the refreshed metadata has been queued on the loops.
     *
     * @param asOf {@link #pauseCount} before the refresh, so that a later pause still counts
     */
    public void confirm(Collection<Loop> loops, int asOf) {
        for (Loop loop : loops) {
            loop.execute(() -> confirmed.put(loop, asOf));
        }
    }
}
