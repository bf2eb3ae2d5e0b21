package io.taffrail.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.ClientHistory.Disconnect;
import io.taffrail.faults.RecoveryChecker.Alert;
import io.taffrail.faults.WriteOperation.Outcome;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecoveryCheckerTest {

    private static final Interval FAULT = new Interval(100, 200);
    private static final Alert FIRING = new Alert("lag/g", "group_lag", "g", true);
    private static final Alert RESOLVED = new Alert("lag/g", "group_lag", "g", false);

    private final CheckResult result = new CheckResult();

    @Test
    void everyGroupMustCommitAgainAfterAFault() {
        var samples =
                LongStream.rangeClosed(0, RecoveryChecker.COMMITS_MIN)
                        .mapToObj(i -> Map.of("working", 10 + i, "stuck", 10 + Math.min(i, 1)))
                        .toList();
        var found = new CheckResult();

        RecoveryChecker.checkResumed(
                List.of("working", "stuck", "unknown"),
                samples,
                new Interval(0, 9_000_000_000L),
                found);

        assertThat(found.findings())
                .extracting(CheckResult.Finding::what)
                .containsExactly(
                        "stuck committed 1 of 4 transactions in 9 s",
                        "unknown committed 0 of 4 transactions in 9 s");
    }

    @Test
    void anInterruptionMayLastUpToItsLimit() {
        var result = new CheckResult();
        Duration limit = Duration.ofMillis(20);

        RecoveryChecker.checkInterruption("paused", new Interval(0, 20_000_000), limit, result);
        assertThat(result.isClean()).isTrue();

        RecoveryChecker.checkInterruption("paused", new Interval(0, 21_000_000), limit, result);
        assertThat(result.count(Violation.UNAVAILABLE)).isEqualTo(1);
    }

    @Test
    void onlyWritesThatStartAndSucceedDuringTheFaultShowAvailability() {
        List<WriteOperation> operations =
                Stream.of(
                                write("served", 110, 120, Outcome.OK),
                                write("early", 90, 120, Outcome.OK),
                                write("late", 110, 210, Outcome.OK),
                                write("rejected", 110, 120, Outcome.UNKNOWN))
                        .flatMap(each ->
                                Collections.nCopies(RecoveryChecker.WRITES_MIN, each).stream())
                        .toList();

        RecoveryChecker.checkWritable(
                List.of("served", "early", "late", "rejected", "silent"),
                operations,
                FAULT,
                result);

        assertFound(Violation.UNAVAILABLE, "early", "late", "rejected", "silent");
    }

    @Test
    void aDegradedTopicMayAcknowledgeOnlyAfterItHasRecovered() {
        RecoveryChecker.checkRejected(
                List.of(
                        write("during", 110, 120, Outcome.OK),
                        write("after", 110, 210, Outcome.OK),
                        write("rejected", 110, 120, Outcome.UNKNOWN)),
                FAULT,
                result);

        assertFound(Violation.UNDER_REPLICATED, "during");
    }

    @Test
    void aDisconnectNeedsAnOutageOrARetriableError() {
        RecoveryChecker.checkConnections(
                List.of(
                        new Disconnect("outage", new Interval(0, 300), false, ""),
                        new Disconnect("retriable", new Interval(210, 300), true, ""),
                        new Disconnect("healthy", new Interval(210, 300), false, "")),
                List.of(FAULT),
                result);

        assertFound(Violation.DROPPED, "healthy");
    }

    @Test
    void aRemainingOrUnknownBacklogIsNotDrained() {
        RecoveryChecker.checkDrained(
                new TreeMap<>(Map.of("a", 0L, "b", 1L, "c", RecoveryChecker.UNKNOWN)), 0, result);

        assertFound(Violation.NOT_DRAINED, "b is 1", "c is unknown");
    }

    @Test
    void resolvedAndLastingAlertsAreClean() {
        RecoveryChecker.checkAlerts(
                List.of(FIRING, new Alert("strays/1", "stray_logs", "1", true), RESOLVED),
                "g",
                Set.of("stray_logs"),
                0,
                result);

        assertThat(result.findings()).isEmpty();
    }

    @Test
    void anAlertThatFiredAgainIsUnresolved() {
        RecoveryChecker.checkAlerts(List.of(FIRING, RESOLVED, FIRING), "g", Set.of(), 0, result);

        assertFound(Violation.ALERT_UNRESOLVED, "lag/g");
    }

    @Test
    void theStalledGroupNeedsAnAlertOfItsOwn() {
        RecoveryChecker.checkAlerts(List.of(FIRING, RESOLVED), "stalled", Set.of(), 0, result);

        assertFound(Violation.ALERT_MISSING, "stalled");
    }

    private static WriteOperation write(String client, long startNs, long endNs, Outcome outcome) {
        return new WriteOperation(client, 0, 0, startNs, endNs, outcome, 0, false);
    }

    private void assertFound(Violation violation, String... subjects) {
        assertThat(result.findings())
                .zipSatisfy(
                        List.of(subjects),
                        (finding, subject) -> {
                            assertThat(finding.violation()).isEqualTo(violation);
                            assertThat(finding.what()).contains(subject);
                        });
    }
}
