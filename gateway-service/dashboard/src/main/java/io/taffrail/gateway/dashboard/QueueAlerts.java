package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.alerts.Alert;
import io.taffrail.gateway.alerts.LagThresholds;
import io.taffrail.gateway.alerts.Observation;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Finds the queues whose oldest unfinished record exceeds their group's lag threshold. */
public final class QueueAlerts {

    private static final String TYPE = "queue_lag";
    private static final long WAIT_MS = 1_000;
    private static final Observation UNKNOWN =
            new Observation(List.of(), alert -> !alert.type().equals(TYPE));

    private record Check(
            WorkQueue.Listed queue,
            long thresholdMs,
            CompletableFuture<CallResult<List<QueueResult>>> counts) {}

    private final WorkQueue.Directory queues;
    private final Access access;
    private final Supplier<LagThresholds> thresholds;
    private final Clock clock;
    private CompletableFuture<?> round = CompletableFuture.completedFuture(null);
    private volatile Observation last = UNKNOWN;

    public QueueAlerts(
            WorkQueue.Directory queues,
            Access access,
            Supplier<LagThresholds> thresholds,
            Clock clock) {
        this.queues = queues;
        this.access = access;
        this.thresholds = thresholds;
        this.clock = clock;
    }

    /**
     * Returns the previous result while a measurement is slow, because offline partitions must not
     * delay the alert about their broker. Used by one thread.
     */
    public Observation observe() {
        if (round.isDone()) {
            round = CompletableFuture.runAsync(() -> last = measure(), Thread::startVirtualThread);
        }
        var _ = round.copy().completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS).join();
        return last;
    }

    private Observation measure() {
        List<Alert> present = new ArrayList<>();
        LagThresholds current = thresholds.get();
        if (current.msByGroup().isEmpty()) {
            return new Observation(present, _ -> true);
        }
        if (!(queues.list(access).join()
                instanceof CallResult.Success<List<WorkQueue.Listed>>(var all))) {
            return UNKNOWN;
        }
        // Sent concurrently, because each request for an offline partition takes seconds.
        List<Check> checks = new ArrayList<>();
        for (WorkQueue.Listed queue : all) {
            Long thresholdMs = current.ms(queue.group());
            if (thresholdMs != null) {
                checks.add(
                        new Check(
                                queue,
                                thresholdMs,
                                queues.of(queue.topic(), queue.group(), access).counts()));
            }
        }
        Set<String> unmeasured = new HashSet<>();
        for (Check each : checks) {
            if (!check(each.queue, each.thresholdMs, each.counts.join(), present)) {
                unmeasured.add(id(each.queue));
            }
        }
        return new Observation(present, alert -> !unmeasured.contains(alert.id()));
    }

    /** Returns whether all partitions were measured. */
    private boolean check(
            WorkQueue.Listed queue,
            long thresholdMs,
            CallResult<List<QueueResult>> response,
            List<Alert> present) {
        if (!(response instanceof CallResult.Success<List<QueueResult>>(var partitions))) {
            return false;
        }
        boolean isComplete = true;
        long ageMs = 0;
        for (QueueResult partition : partitions) {
            QueueCounts counts = partition.counts();
            if (counts == null) {
                isComplete &= partition.hasFailedWith(ErrorCode.GROUP_ID_NOT_FOUND);
            } else if (counts.lag() > 0 && counts.oldestTimestampMs() < 0) {
                isComplete = false;
            } else if (counts.lag() > 0) {
                ageMs = Math.max(ageMs, clock.nowMs() - counts.oldestTimestampMs());
            }
        }
        if (ageMs > thresholdMs) {
            present.add(
                    new Alert(
                            id(queue),
                            TYPE,
                            Alert.WARNING,
                            queue.group(),
                            "Queue %s on %s is more than %s behind"
                                    .formatted(
                                            queue.group(),
                                            queue.topic(),
                                            Durations.ofMs(thresholdMs)),
                            "Its oldest unfinished record is "
                                    + Durations.ofSeconds(ageMs / 1_000)
                                    + " old.",
                            queue.group().startsWith("webhook:")
                                    ? "Check the webhook's endpoint and its recent attempts, or resume it if it is paused."
                                    : "Start or add workers, or resume the queue if it is paused."));
        }
        return isComplete;
    }

    private static String id(WorkQueue.Listed queue) {
        return "queue/" + queue.topic() + "/" + queue.group();
    }
}
