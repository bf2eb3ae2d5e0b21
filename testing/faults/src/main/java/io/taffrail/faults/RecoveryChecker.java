package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.ClientHistory.Disconnect;
import io.taffrail.faults.WriteOperation.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the cluster serves its clients during a fault, and returns to normal after it. Pure.
 */
final class RecoveryChecker {

    /** A backlog that the cluster does not report. */
    static final long UNKNOWN = -1;

    /** Enough for a writer to use every partition, coordinator and gateway. */
    static final int WRITES_MIN = 8;

    /** Enough to include an abort, after which a consumer needs its coordinator too. */
    static final int COMMITS_MIN = 4;

    static final int RATE_WRITES_MIN = 100;

    /** An event of the alerts topic. */
    record Alert(String id, String type, String subject, boolean isFiring) {}

    private RecoveryChecker() {}

    /** Each writer must have started and completed {@link #WRITES_MIN} writes within the period. */
    static void checkWritable(
            List<String> writers,
            List<WriteOperation> operations,
            Interval period,
            CheckResult result) {
        Map<String, Long> counts =
                acknowledged(operations, period)
                        .collect(
                                Collectors.groupingBy(
                                        WriteOperation::client, Collectors.counting()));
        for (String writer : writers) {
            long count = counts.getOrDefault(writer, 0L);
            if (count < WRITES_MIN) {
                result.add(
                        Violation.UNAVAILABLE,
                        "%s completed %d of %d writes to a healthy topic in %d s"
                                .formatted(
                                        writer,
                                        count,
                                        WRITES_MIN,
                                        (period.toNs() - period.fromNs()) / 1_000_000_000),
                        period.fromNs());
            }
        }
    }

    /**
     * Each group must have committed {@link #COMMITS_MIN} times within the period.
     *
     * @param samples the committed offsets by group, as observed during the period
     */
    static void checkResumed(
            List<String> groups,
            List<Map<String, Long>> samples,
            Interval period,
            CheckResult result) {
        for (String group : groups) {
            long commits =
                    samples.stream()
                            .flatMap(each -> Stream.ofNullable(each.get(group)))
                            .distinct()
                            .skip(1)
                            .count();
            if (commits < COMMITS_MIN) {
                result.add(
                        Violation.UNAVAILABLE,
                        "%s committed %d of %d transactions in %d s"
                                .formatted(
                                        group,
                                        commits,
                                        COMMITS_MIN,
                                        (period.toNs() - period.fromNs()) / 1_000_000_000),
                        period.fromNs());
            }
        }
    }

    /**
     * A writer must keep 90 % of its rate. Fewer than {@link #RATE_WRITES_MIN} writes are reported
     * but not checked, because one slow sync would decide the result.
     *
     * @param during as long as {@code before}
     * @return the two counts, as text
     */
    static String checkRate(
            String writer,
            List<WriteOperation> operations,
            Interval before,
            Interval during,
            CheckResult result) {
        List<WriteOperation> own =
                operations.stream().filter(each -> each.client().equals(writer)).toList();
        long expected = acknowledged(own, before).count();
        long actual = acknowledged(own, during).count();
        String counts =
                "%s completed %d writes to a healthy topic during the fault, and %d before it"
                        .formatted(writer, actual, expected);
        if (expected >= RATE_WRITES_MIN && actual < 0.9 * expected) {
            result.add(Violation.UNAVAILABLE, counts, during.fromNs());
        }
        return counts;
    }

    /**
     * Reports an interruption that has exceeded its limit.
     *
     * @return its length, as text
     */
    static String checkInterruption(
            String what, Interval interruption, Duration limit, CheckResult result) {
        long lengthMs = (interruption.toNs() - interruption.fromNs()) / 1_000_000;
        String text = "%s for %d ms".formatted(what, lengthMs);
        if (lengthMs > limit.toMillis()) {
            result.add(
                    Violation.UNAVAILABLE,
                    "%s or more; the limit is %d ms".formatted(text, limit.toMillis()),
                    interruption.fromNs());
        }
        return text;
    }

    /** No write may succeed during a period in which its topic has too few replicas. */
    static void checkRejected(
            List<WriteOperation> operations, Interval period, CheckResult result) {
        acknowledged(operations, period)
                .forEach(each ->
                        result.add(
                                Violation.UNDER_REPLICATED,
                                each + " was acknowledged",
                                each.endNs()));
    }

    private static Stream<WriteOperation> acknowledged(
            List<WriteOperation> operations, Interval period) {
        return operations.stream()
                .filter(each ->
                        each.outcome() == Outcome.OK
                                && period.contains(each.startNs())
                                && period.contains(each.endNs()));
    }

    /**
     * @param outages the periods in which a gateway may have failed or been unreachable
     */
    static void checkConnections(
            List<Disconnect> disconnects, List<Interval> outages, CheckResult result) {
        for (Disconnect each : disconnects) {
            // A slow reader notices the end late, so an outage at any time may have caused it.
            if (!each.isExpected() && outages.stream().noneMatch(each.connection()::overlaps)) {
                result.add(
                        Violation.DROPPED,
                        each.reader() + " was disconnected: " + each.reason(),
                        each.connection().toNs());
            }
        }
    }

    /**
     * @param backlogs the lag of each consumer group, and the unfinished jobs of each queue
     */
    static void checkDrained(Map<String, Long> backlogs, long nowNs, CheckResult result) {
        backlogs.forEach((group, count) -> {
            if (count != 0) {
                result.add(
                        Violation.NOT_DRAINED,
                        "the backlog of %s is %s"
                                .formatted(group, count == UNKNOWN ? "unknown" : count.toString()),
                        nowNs);
            }
        });
    }

    static boolean hasLagAlert(List<Alert> events, String group) {
        return events.stream()
                .anyMatch(each ->
                        each.isFiring()
                                && each.type().equals("group_lag")
                                && each.subject().equals(group));
    }

    /**
     * @param events oldest first
     * @param lastingTypes alerts whose cause outlasts the faults
     */
    static void checkAlerts(
            List<Alert> events,
            String stalledGroup,
            Set<String> lastingTypes,
            long nowNs,
            CheckResult result) {
        if (!hasLagAlert(events, stalledGroup)) {
            result.add(Violation.ALERT_MISSING, "no lag alert fired for " + stalledGroup, nowNs);
        }
        Map<String, Alert> latest = new TreeMap<>();
        events.forEach(each -> latest.put(each.id(), each));
        for (Alert each : latest.values()) {
            if (each.isFiring() && !lastingTypes.contains(each.type())) {
                result.add(
                        Violation.ALERT_UNRESOLVED,
                        "%s (%s) is still firing".formatted(each.id(), each.type()),
                        nowNs);
            }
        }
    }
}
