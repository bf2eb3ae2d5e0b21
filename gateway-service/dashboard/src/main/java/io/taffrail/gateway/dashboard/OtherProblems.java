package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.alerts.LagThresholds;
import io.taffrail.gateway.alerts.Observation;
import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The problems that are measured outside the dashboard: those of queues, inbound endpoints,
 * connectors and certificates.
 */
public final class OtherProblems {

    private static final long AGE_MS_MAX = 1_000;
    private static final long WAIT_MS = 1_500;

    private final String alertTopic;
    private final Supplier<LagThresholds> thresholds;
    private final Supplier<Observation> measurement;
    private final Clock clock;
    private CompletableFuture<?> round = CompletableFuture.completedFuture(null);
    private long startedMs;
    private volatile Observation last = new Observation(List.of(), _ -> false);

    /**
     * @param alertTopic empty if alerts are not published
     * @param measurement may block; called by one thread at a time
     */
    public OtherProblems(
            String alertTopic,
            Supplier<LagThresholds> thresholds,
            Supplier<Observation> measurement,
            Clock clock) {
        this.alertTopic = alertTopic;
        this.thresholds = thresholds;
        this.measurement = measurement;
        this.clock = clock;
        this.startedMs = clock.stopwatchMs() - AGE_MS_MAX;
    }

    String alertTopic() {
        return alertTopic;
    }

    LagThresholds thresholds() {
        return thresholds.get();
    }

    Observation last() {
        return last;
    }

    /** Completes when {@link #last} is recent, or after a short wait for a slow measurement. */
    synchronized CompletableFuture<?> refresh() {
        long nowMs = clock.stopwatchMs();
        if (round.isDone() && nowMs - startedMs >= AGE_MS_MAX) {
            startedMs = nowMs;
            round =
                    CompletableFuture.runAsync(
                            () -> last = measurement.get(), Thread::startVirtualThread);
        }
        long leftMs = Math.clamp(startedMs + WAIT_MS - nowMs, 0, WAIT_MS);
        return round.handle((_, _) -> true).completeOnTimeout(false, leftMs, TimeUnit.MILLISECONDS);
    }
}
