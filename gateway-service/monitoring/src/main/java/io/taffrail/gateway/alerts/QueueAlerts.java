package io.taffrail.gateway.alerts;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueProblemsResponse.QueueName;
import io.taffrail.protocol.wire.QueueResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the queues that cannot write their dead letters or deliver their records, and those whose
 * oldest unfinished record exceeds their group's lag threshold.
 */
public final class QueueAlerts {

    private static final String TYPE = "queue_lag";
    private static final String PROBLEM = "queue_problem";
    private static final long WAIT_MS = 1_000;

    /** Without thresholds, a measurement is repeated only this often. */
    private static final long PROBLEMS_AGE_MS = 5_000;

    private static final Observation UNKNOWN =
            new Observation(List.of(), alert -> !alert.id().startsWith("queue"));

    private record Check(
            QueueName queue,
            @Nullable Long thresholdMs,
            CompletableFuture<CallResult<List<QueueResult>>> counts) {}

    private final WorkQueue.Directory queues;
    private final QueueSelection selection;
    private final Predicate<QueueName> isMirrored;
    private final Access access;
    private final Supplier<LagThresholds> thresholds;
    private final Clock clock;
    private CompletableFuture<?> round = CompletableFuture.completedFuture(null);
    private long startedMs;
    private Set<QueueName> unresolved = Set.of();
    private volatile Observation last = UNKNOWN;

    /**
     * @param isMirrored whether a queue's workers run in the source of a mirror
     */
    public QueueAlerts(
            WorkQueue.Directory queues,
            QueueSelection selection,
            Predicate<QueueName> isMirrored,
            Access access,
            Supplier<LagThresholds> thresholds,
            Clock clock) {
        this.queues = queues;
        this.selection = selection;
        this.isMirrored = isMirrored;
        this.access = access;
        this.thresholds = thresholds;
        this.clock = clock;
        this.startedMs = clock.stopwatchMs() - PROBLEMS_AGE_MS;
    }

    /**
     * Returns the previous result while a measurement is slow, because offline partitions must not
     * delay the alert about their broker. Used by one thread.
     */
    public Observation observe() {
        long nowMs = clock.stopwatchMs();
        boolean isDue =
                !thresholds.get().msByGroup().isEmpty() || nowMs - startedMs >= PROBLEMS_AGE_MS;
        if (round.isDone() && isDue) {
            startedMs = nowMs;
            round = CompletableFuture.runAsync(() -> last = measure(), Thread::startVirtualThread);
        }
        var _ = round.copy().completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS).join();
        return last;
    }

    private Observation measure() {
        List<Alert> present = new ArrayList<>();
        LagThresholds current = thresholds.get();
        if (!(selection.next(current, unresolved)
                instanceof CallResult.Success<Collection<QueueName>>(var selected))) {
            return UNKNOWN;
        }
        // Sent concurrently, because each request for an offline partition takes seconds.
        List<Check> checks = new ArrayList<>();
        for (QueueName queue : selected.stream().filter(isMirrored.negate()).toList()) {
            checks.add(
                    new Check(
                            queue,
                            current.ms(queue.group()),
                            queues.of(queue.topic(), queue.group(), access).counts()));
        }
        Set<String> unmeasured = new HashSet<>();
        Set<QueueName> affected = new HashSet<>();
        for (Check each : checks) {
            CallResult<List<QueueResult>> counts = each.counts.join();
            int before = present.size() + unmeasured.size();
            if (!checkProblem(each.queue, counts, present)) {
                unmeasured.add(problemId(each.queue));
            }
            if (each.thresholdMs != null && !check(each.queue, each.thresholdMs, counts, present)) {
                unmeasured.add(id(each.queue));
            }
            if (present.size() + unmeasured.size() > before) {
                affected.add(each.queue);
            }
        }
        unresolved = affected;
        return new Observation(present, alert -> !unmeasured.contains(alert.id()));
    }

    /** Returns whether all partitions were measured. */
    private static boolean checkProblem(
            QueueName queue, CallResult<List<QueueResult>> response, List<Alert> present) {
        if (!(response instanceof CallResult.Success<List<QueueResult>>(var partitions))) {
            return false;
        }
        List<QueueCounts> known =
                partitions.stream().flatMap(each -> Stream.ofNullable(each.counts())).toList();
        long letters = known.stream().mapToLong(QueueCounts::deadLettering).sum();
        known.stream()
                .flatMap(each -> Stream.ofNullable(each.problem()))
                .findFirst()
                .ifPresent(problem ->
                        present.add(
                                new Alert(
                                        problemId(queue),
                                        PROBLEM,
                                        Alert.WARNING,
                                        queue.group(),
                                        "Queue %s on %s cannot finish records"
                                                .formatted(queue.group(), queue.topic()),
                                        letters == 0
                                                ? "Its workers may not receive them."
                                                : "Dead letters that are not written: "
                                                        + letters
                                                        + ".",
                                        "Remove the cause, and it continues: " + problem + ".")));
        return partitions.stream()
                .allMatch(each ->
                        each.counts() != null || each.hasFailedWith(ErrorCode.GROUP_ID_NOT_FOUND));
    }

    /** Returns whether all partitions were measured. */
    private boolean check(
            QueueName queue,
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

    private static String problemId(QueueName queue) {
        return "queue-problem/" + queue.topic() + "/" + queue.group();
    }

    private static String id(QueueName queue) {
        return "queue/" + queue.topic() + "/" + queue.group();
    }
}
