package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.alerts.LagThresholds;
import io.taffrail.gateway.clusterclient.GroupAdmin.Description;
import io.taffrail.gateway.clusterclient.GroupAdmin.Listed;
import io.taffrail.gateway.clusterclient.GroupAdmin.Member;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.dashboard.ClusterViews.Problem;
import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.GroupSnapshot.GroupEntry;
import io.taffrail.gateway.lag.Lag;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.wire.GroupRebalances;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Diagnoses a group's lag from several snapshots. */
class GroupFindingsTest {

    private static final TopicPartition ONE = new TopicPartition("orders", 0);
    private static final TopicPartition OTHER = new TopicPartition("orders", 1);
    private static final long STEP_MS = 10_000;

    private long nowMs = 1_000_000;
    private long stopwatchMs = -5_000_000;
    private @Nullable GroupEntry entry;
    private String protocolType = "consumer";
    private Set<String> mirrored = Set.of();

    @Test
    void stepsOfTheClockChangeNoRate() {
        for (int i = 0; i < 5; i++) {
            nowMs += i < 3 ? 7_200_000 : -3_600_000;
            snapshot(1, lag(ONE, 1_000L * i, 5_000 + 3_000L * i, 42));
        }
        assertThat(problem().effect())
                .isEqualTo("It consumes 100 records/s, and producers write 300 records/s.");
    }

    @Test
    void aGroupThatKeepsUpHasNoProblem() {
        snapshot(1, lag(ONE, 100, 100, 0));
        assertThat(finding()).isNull();
    }

    @Test
    void aGroupThatReadsLessThanIsWrittenIsSlower() {
        for (int i = 0; i < 5; i++) {
            snapshot(1, lag(ONE, 1_000L * i, 5_000 + 3_000L * i, 42));
        }
        Problem problem = problem();
        assertThat(problem.level()).isEqualTo("warn");
        assertThat(problem.what())
                .isEqualTo("Group billing is 42 s behind and slower than its producers");
        assertThat(problem.effect())
                .isEqualTo("It consumes 100 records/s, and producers write 300 records/s.");
    }

    @Test
    void aGroupThatReadsMoreThanIsWrittenCatchesUp() {
        for (int i = 0; i < 5; i++) {
            snapshot(1, lag(ONE, 3_000L * i, 90_000 + 1_000L * i, 300));
        }
        assertThat(problem().what()).isEqualTo("Group billing is 5 min behind and catching up");
        assertThat(problem().advice())
                .isEqualTo("No action is needed while the lag is decreasing.");
    }

    @Test
    void aGroupDoesNotCatchUpWhileOnePartitionStandsStill() {
        for (int i = 0; i < 4; i++) {
            snapshot(1, lag(ONE, 3_000L * i, 9_000, 1), lag(OTHER, 77, 90, 30));
        }
        assertThat(problem().what()).isEqualTo("Group billing is 30 s behind");
        assertThat(problem().advice()).startsWith("It has not committed in orders-1");
    }

    @Test
    void aMirroredGroupLacksConsumersOnlyForItsOtherTopics() {
        mirrored = Set.of("orders");
        protocolType = "";
        snapshot(0, lag(ONE, 100, 400, 30));
        assertThat(finding()).isNull();
        assertThat(ClusterAlerts.lag(entry.local(), LagThresholds.parse(List.of("*=1s"))))
                .isEmpty();

        snapshot(0, lag(ONE, 100, 400, 30), lag(new TopicPartition("promoted", 0), 0, 7, 30));
        assertThat(problem().effect()).startsWith("7 records unconsumed");
    }

    @Test
    void aGroupThatHasReadAMirroredTopicHereMayRunInTheSource() {
        mirrored = Set.of("orders");
        snapshot(0, lag(ONE, 100, 400, 30));
        assertThat(problem().advice()).contains("only if they do not run in the source");
    }

    @Test
    void aPartitionOnWhichNothingIsCommittedForAMinuteIsStuck() {
        long sinceMs = nowMs + STEP_MS;
        for (int i = 0; i < 8; i++) {
            snapshot(1, lag(ONE, 100L * i, 100L * i, 0), lag(OTHER, 77, 90, 70));
        }
        assertThat(problem().what()).isEqualTo("Group billing may be stuck on orders-1");
        assertThat(problem().sinceMs()).isEqualTo(sinceMs);
        assertThat(problem().advice())
                .startsWith("Consumer reader has stopped committing there.")
                .endsWith("at offset 77 or later.");
    }

    @Test
    void aConsumerThatWorksThroughOnePartitionAfterAnotherIsBehind() {
        for (int i = 0; i <= 100; i++) {
            snapshot(1, lag(ONE, 100L * i, 10_000, 900), lag(OTHER, 0, 10_000, 900));
            assertThat(finding().impact()).isEqualTo(Impact.GROUP_BEHIND);
        }
        assertThat(alertContinues("group_stuck")).isFalse();

        // It has finished the first partition, and does not start the second.
        for (int i = 0; i < 6; i++) {
            snapshot(1, lag(ONE, 10_000, 10_000, 0), lag(OTHER, 0, 10_000, 900));
        }
        assertThat(problem().what()).isEqualTo("Group billing may be stuck on orders-1");
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 10, 29})
    void aConsumerThatCommitsAfterEachLongPollIsBehindUntilItMissesACommit(int stepsPerPoll) {
        for (int i = 0; i <= 5 * stepsPerPoll; i++) {
            snapshot(1, lag(ONE, 500L * (i / stepsPerPoll), 10_000, 900));
            if (i >= stepsPerPoll) {
                assertThat(finding().impact()).isEqualTo(Impact.GROUP_BEHIND);
            }
        }
        for (int i = 0; i < 2 * stepsPerPoll; i++) {
            snapshot(1, lag(ONE, 2_500, 10_000, 900));
        }
        assertThat(finding().impact()).isEqualTo(Impact.GROUP_STUCK);
    }

    @Test
    void aPartitionThatWasQuietForAnHourIsNotStuckWithItsNextRecord() {
        for (int i = 0; i < 360; i++) {
            snapshot(1, lag(ONE, 100, 100, 0));
        }
        snapshot(1, lag(ONE, 100, 101, 1));
        assertThat(finding()).isNull();
    }

    @Test
    void aGroupWithoutMembersNeedsAttentionForAnHour() {
        snapshot(1, lag(ONE, 100, 200, 20));
        snapshot(0, lag(ONE, 100, 300, 30));
        long leftMs = nowMs;
        assertThat(problem().what()).isEqualTo("Group billing has no consumers");
        assertThat(problem().level()).isEqualTo("warn");
        assertThat(problem().sinceMs()).isEqualTo(leftMs);

        nowMs += 3_600_000;
        stopwatchMs += 3_600_000;
        snapshot(0, lag(ONE, 100, 400, 3_600));
        assertThat(problem().level()).isEqualTo("note");
        assertThat(Objects.requireNonNull(finding()).needsAttention()).isFalse();
    }

    @Test
    void recordsThatArriveLongAfterTheLastMemberLeftNeedAttention() {
        snapshot(1, lag(ONE, 100, 100, 0));
        snapshot(0, lag(ONE, 100, 100, 0));
        nowMs += 8 * 3_600_000;
        stopwatchMs += 8 * 3_600_000;
        snapshot(0, lag(ONE, 100, 110, 20));
        assertThat(problem().level()).isEqualTo("warn");
    }

    @Test
    void withoutACommitOnlyNewRecordsMakeAPartitionStuck() {
        for (int i = 0; i < 8; i++) {
            snapshot(1, lag(ONE, 100, 100, 0), new Lag(OTHER, null, 0, 5, 0, null));
        }
        assertThat(finding()).isNull();
        assertThat(List.of("group_lag", "group_behind", "group_stuck"))
                .noneMatch(this::alertContinues);

        for (int i = 0; i < 8; i++) {
            snapshot(1, lag(ONE, 100, 100, 0), new Lag(OTHER, null, 0, 6, 0, null));
        }
        assertThat(problem().what()).isEqualTo("Group billing may be stuck on orders-1");
    }

    @Test
    void anOldLagOfAGroupThatWasNeverSeenWithMembersNeedsNoAttention() {
        snapshot(0, lag(ONE, 100, 400, 90_000));
        assertThat(problem().level()).isEqualTo("note");
    }

    @Test
    void rebalancesAreReportedWithTheirCauseAndTheRelevantSetting() {
        assertThat(adviceAfter(Cause.SESSION_TIMEOUT, 45_000))
                .contains("reader sent no heartbeat for 45 s", "session.timeout.ms");
        assertThat(adviceAfter(Cause.POLL_TIMEOUT, 300_000))
                .contains("reader took longer than 5 min between polls", "max.poll.interval.ms");
        assertThat(adviceAfter(Cause.REBALANCE_TIMEOUT, 60_000))
                .contains("reader did not rejoin within 60 s", "max.poll.interval.ms");
        assertThat(adviceAfter(Cause.LEFT, 0)).contains("reader left");
        assertThat(problem().what()).isEqualTo("Group billing is rebalancing repeatedly: 12 times");
    }

    @Test
    void oneCrashAndADeploymentAreNotReported() {
        var few = rebalances(6, 1, Cause.SESSION_TIMEOUT, 45_000);
        entry = entry(1, few, lag(ONE, 100, 100, 0));
        assertThat(finding()).isNull();
    }

    @Test
    void theAlertOfAnAbandonedGroupContinuesUntilItsRecordsAreConsumed() {
        snapshot(0, lag(ONE, 100, 400, 90_000));
        assertThat(alertContinues("group_without_members")).isTrue();
        assertThat(alertContinues("group_behind")).isTrue();

        snapshot(1, lag(ONE, 200, 400, 90_000));
        assertThat(alertContinues("group_without_members")).isFalse();
        assertThat(alertContinues("group_behind")).isTrue();

        snapshot(0, lag(ONE, 400, 401, 1));
        assertThat(alertContinues("group_without_members")).isFalse();
        assertThat(alertContinues("group_behind")).isFalse();
    }

    @Test
    void aNewGatewayContinuesTheAlertOfAStuckGroupUntilItCommits() {
        for (int i = 0; i < 5; i++) {
            snapshot(1, lag(ONE, 77, 90, 70));
            assertThat(alertContinues("group_stuck")).isTrue();
        }
        snapshot(1, lag(ONE, 78, 90, 70));
        assertThat(alertContinues("group_stuck")).isFalse();
    }

    private boolean alertContinues(String type) {
        return ClusterAlerts.mayContinue(
                type, Objects.requireNonNull(entry), LagThresholds.parse(List.of()));
    }

    private String adviceAfter(Cause cause, long timeoutMs) {
        entry = entry(1, rebalances(12, 4, cause, timeoutMs), lag(ONE, 100, 100, 0));
        return problem().advice();
    }

    private GroupRebalances rebalances(int count, int timeouts, Cause cause, long timeoutMs) {
        return new GroupRebalances(
                "billing", count, timeouts, nowMs - 600_000, nowMs, cause, "reader", timeoutMs);
    }

    private void snapshot(int members, Lag... lags) {
        nowMs += STEP_MS;
        stopwatchMs += STEP_MS;
        entry = entry(members, null, lags);
    }

    private GroupEntry entry(int members, @Nullable GroupRebalances rebalances, Lag... lags) {
        return GroupEntry.of(
                new Listed("billing", "Stable", "classic", "consumer"),
                new Description(
                        "billing",
                        members == 0 ? "Empty" : "Stable",
                        "classic",
                        protocolType,
                        "range",
                        1000,
                        -1,
                        members == 0
                                ? List.of()
                                : List.of(
                                        new Member(
                                                "m1",
                                                null,
                                                "reader",
                                                "/10.0.0.1",
                                                Set.of(ONE, OTHER)))),
                List.of(lags),
                true,
                entry,
                rebalances,
                mirrored::contains,
                new Moment(nowMs, stopwatchMs));
    }

    private Lag lag(TopicPartition partition, long committed, long end, long seconds) {
        return new Lag(partition, committed, 0, end, committed, nowMs + STEP_MS - seconds * 1_000);
    }

    private @Nullable Finding finding() {
        return GroupFindings.of(Objects.requireNonNull(entry));
    }

    private Problem problem() {
        return Objects.requireNonNull(finding()).problem();
    }
}
