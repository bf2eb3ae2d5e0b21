package io.taffrail.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.replication.LeaderState.Proposal;
import io.taffrail.kernel.metadata.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class LeaderStateTest {

    private static final int LEADER = 1;
    private static final int FOLLOWER = 2;
    private static final int THIRD = 3;
    private static final List<Integer> ALONE = List.of(LEADER);
    private static final List<Integer> BOTH = List.of(LEADER, FOLLOWER);
    private static final List<Integer> ALL = List.of(LEADER, FOLLOWER, THIRD);
    private static final long LAG_MAX_MS = 1000;
    private static final long NODE_EPOCH = 70;

    private long nowMs = 5_000;
    private IntPredicate isActive = id -> true;

    @Test
    void theHighWatermarkOfASoleReplicaIsItsDurableOffset() {
        var state = leader(ALONE, ALONE, 1);
        assertThat(state.onLocalDurable(10, nowMs)).isTrue();
        assertThat(state.highWatermark()).isEqualTo(10);
    }

    @Test
    void theHighWatermarkIsTheMinimumOverTheInSyncReplicas() {
        var state = leader(BOTH, BOTH, 1);
        assertThat(state.onLocalDurable(10, nowMs)).isFalse();
        assertThat(fetch(state, FOLLOWER, 4)).isTrue();
        assertThat(state.highWatermark()).isEqualTo(4);
        assertThat(fetch(state, FOLLOWER, 10)).isTrue();
        assertThat(state.highWatermark()).isEqualTo(10);
    }

    @Test
    void recordsThatTheLeaderHasNotSyncedAreNotCommittedEvenIfItsFollowersHaveThem() {
        var state = leader(BOTH, BOTH, 1);
        state.onAppended(10, nowMs);
        assertThat(fetch(state, FOLLOWER, 10)).isFalse();
        assertThat(state.highWatermark()).isZero();
    }

    @Test
    void aFollowerThatTheLeaderOutrunsHasThreeTimesAsLong() {
        var state = outrun();

        copySlowly(state, 30);
        assertThat(state.propose(NODE_EPOCH, nowMs)).isNull();

        copySlowly(state, 1);
        assertThat(state.propose(NODE_EPOCH, nowMs).members()).containsOnlyKeys(LEADER);
    }

    @Test
    void anOutrunFollowerThatStopsFetchingHasTheUsualTime() {
        var state = outrun();

        nowMs += LAG_MAX_MS + 1;

        assertThat(state.propose(NODE_EPOCH, nowMs).members()).containsOnlyKeys(LEADER);
    }

    private LeaderState outrun() {
        var state = leader(BOTH, BOTH, 1);
        fetch(state, FOLLOWER, 0);
        state.onAppended(1_000, nowMs);
        fetch(state, FOLLOWER, 0);
        state.setOutrunning(true);
        return state;
    }

    private void copySlowly(LeaderState state, int fetches) {
        for (int i = 0; i < fetches; i++) {
            nowMs += LAG_MAX_MS / 10;
            fetch(state, FOLLOWER, state.lags(nowMs).get(FOLLOWER).endOffset() + 1);
        }
    }

    @Test
    void aReplicaThatIsFarBehindDoesNotHoldBackTheHighWatermark() {
        var state = leader(BOTH, ALONE, 1);
        state.onAppended(10, nowMs);
        fetch(state, FOLLOWER, 3);
        assertThat(state.onLocalDurable(10, nowMs)).isTrue();
        assertThat(state.highWatermark()).isEqualTo(10);
    }

    @Test
    void theHighWatermarkWaitsForAReplicaThatIsAboutToJoin() {
        var state = leader(BOTH, ALONE, 1);
        state.onLocalDurable(10, nowMs);
        fetch(state, FOLLOWER, 10);
        state.onAppended(20, nowMs);
        assertThat(state.onLocalDurable(20, nowMs)).isFalse();
        assertThat(fetch(state, FOLLOWER, 20)).isTrue();
        assertThat(state.highWatermark()).isEqualTo(20);
    }

    @Test
    void theHighWatermarkDoesNotWaitForAReplicaRemovedFromTheIsr() {
        PartitionImage both = image(BOTH, BOTH);
        var state = leader(BOTH, BOTH, 1);
        state.onLocalDurable(10, nowMs);
        fetch(state, FOLLOWER, 10);
        state.onAppended(20, nowMs);
        assertThat(state.onLocalDurable(20, nowMs)).isFalse();

        assertThat(state.onChanged(both.withIsr(ALONE, List.of()), nowMs)).isTrue();

        assertThat(state.highWatermark()).isEqualTo(20);
    }

    @Test
    void aReplicaThatLeavesTheIsrTwiceMustFetchBeforeItJoinsAgain() {
        PartitionImage image = image(BOTH, BOTH);
        var state = leader(BOTH, BOTH, 1);
        state.onLocalDurable(10, nowMs);
        fetch(state, FOLLOWER, 10);
        for (List<Integer> isr : List.of(ALONE, BOTH, ALONE)) {
            image = image.withIsr(isr, List.of());
            state.onChanged(image, nowMs);
        }

        assertThat(state.propose(NODE_EPOCH, nowMs)).isNull();
        fetch(state, FOLLOWER, 10);
        assertThat(state.propose(NODE_EPOCH, nowMs).members()).containsKey(FOLLOWER);
    }

    @Test
    void theHighWatermarkDoesNotWaitForAReplicaThatWasCaughtUpWhenItWasRemoved() {
        PartitionImage both = image(BOTH, BOTH);
        var state = leader(BOTH, BOTH, 1);
        state.onLocalDurable(10, nowMs);
        fetch(state, FOLLOWER, 10);
        state.onChanged(both.withIsr(ALONE, List.of()), nowMs);
        state.onAppended(20, nowMs);

        assertThat(state.onLocalDurable(20, nowMs)).isTrue();

        assertThat(state.highWatermark()).isEqualTo(20);
    }

    @Test
    void theHighWatermarkDoesNotWaitForAReplicaThatFetchesWhileItShutsDown() {
        PartitionImage both = image(BOTH, BOTH);
        var state = leader(BOTH, BOTH, 1);
        state.onLocalDurable(10, nowMs);
        isActive = id -> id == LEADER;
        state.onChanged(both.withIsr(ALONE, List.of()), nowMs);
        fetch(state, FOLLOWER, 10);
        state.onAppended(20, nowMs);

        assertThat(state.onLocalDurable(20, nowMs)).isTrue();

        isActive = id -> true;
        state.onAppended(30, nowMs);
        assertThat(state.onLocalDurable(30, nowMs)).as("back, and not caught up").isTrue();
    }

    @Test
    void aReturningReplicaDelaysNothingBeforeItHasCaughtUp() {
        PartitionImage both = image(BOTH, BOTH);
        var state = leader(BOTH, BOTH, 1);
        state.onLocalDurable(10, nowMs);
        fetch(state, FOLLOWER, 10);
        state.onChanged(both.withIsr(ALONE, List.of()), nowMs);
        state.onAppended(20, nowMs);
        state.onLocalDurable(20, nowMs);
        fetch(state, FOLLOWER, 10);
        state.onAppended(30, nowMs);

        assertThat(state.onLocalDurable(30, nowMs)).isTrue();

        fetch(state, FOLLOWER, 30);
        assertThat(state.propose(NODE_EPOCH, nowMs)).isNotNull();
    }

    @Test
    void theHighWatermarkDoesNotAdvanceBelowMinInsyncReplicas() {
        var state = leader(ALL, ALONE, 2);
        assertThat(state.hasMinIsr()).isFalse();
        assertThat(state.onLocalDurable(10, nowMs)).isFalse();
        decide(state, ALL, ALONE, BOTH);
        assertThat(fetch(state, FOLLOWER, 10)).isTrue();
    }

    @Test
    void aTopicWithFewerReplicasThanTheMinimumNeedsThemAll() {
        var state = leader(ALONE, ALONE, 2);
        assertThat(state.hasMinIsr()).isTrue();
        assertThat(state.onLocalDurable(10, nowMs)).isTrue();
    }

    @Test
    void theHighWatermarkNeverDecreases() {
        var state = begin(image(ALONE, ALONE), 9, 7, 1);
        assertThat(state.onLocalDurable(5, nowMs)).isFalse();
        assertThat(state.highWatermark()).isEqualTo(7);
    }

    @Test
    void aLeaderIsSettledWhenTheHighWatermarkReachesItsEpochStart() {
        var state = begin(image(BOTH, BOTH), 9, 7, 1);
        state.onLocalDurable(9, nowMs);
        assertThat(state.isHighWatermarkCurrent()).isFalse();
        fetch(state, FOLLOWER, 9);
        assertThat(state.isHighWatermarkCurrent()).isTrue();
    }

    @Test
    void aSmallerIsrLetsTheHighWatermarkAdvanceAtOnce() {
        PartitionImage both = image(BOTH, BOTH);
        var state = leader(BOTH, BOTH, 1);
        state.onLocalDurable(10, nowMs);
        assertThat(state.onChanged(both.withIsr(ALONE, List.of()), nowMs)).isTrue();
        assertThat(state.highWatermark()).isEqualTo(10);
    }

    @Test
    void anIsrOfAnOlderPartitionEpochIsIgnored() {
        PartitionImage old = image(BOTH, ALONE);
        PartitionImage newer = old.withIsr(BOTH, List.of());
        var state = begin(newer, 0, 0, 1);
        state.onLocalDurable(10, nowMs);
        assertThat(state.onChanged(old, nowMs)).isFalse();
        assertThat(state.highWatermark()).isZero();
    }

    @Test
    void aFollowerThatFallsBehindIsProposedToLeaveTheIsr() {
        var state = leader(BOTH, BOTH, 1);
        fetch(state, FOLLOWER, 0);
        state.onAppended(10, nowMs);
        nowMs += LAG_MAX_MS;
        assertThat(propose(state)).isNull();
        nowMs += 1;
        assertThat(propose(state).members()).containsOnlyKeys(LEADER);
    }

    @Test
    void aCaughtUpFollowerStaysInSyncOnAnIdlePartition() {
        var state = leader(BOTH, BOTH, 1);
        state.onLocalDurable(10, nowMs);
        fetch(state, FOLLOWER, 10);
        nowMs += 100 * LAG_MAX_MS;
        assertThat(propose(state)).isNull();
        state.onAppended(20, nowMs);
        assertThat(propose(state)).isNull();
    }

    @Test
    void aFollowerOfABusyLeaderStaysInSyncIfItReachesTheEndOffsetOfItsPreviousFetch() {
        var state = leader(BOTH, BOTH, 1);
        for (long end = 10; end <= 100; end += 10) {
            state.onAppended(end, nowMs);
            fetch(state, FOLLOWER, end - 10);
            nowMs += LAG_MAX_MS / 2;
            assertThat(propose(state)).isNull();
        }
    }

    @Test
    void aFollowerAtTheHighWatermarkIsProposedToJoinWithItsNodeEpoch() {
        var state = leader(BOTH, ALONE, 1);
        state.onLocalDurable(10, nowMs);
        fetch(state, FOLLOWER, 9);
        assertThat(propose(state)).isNull();
        fetch(state, FOLLOWER, 10);
        Proposal proposal = propose(state);
        assertThat(proposal.members()).isEqualTo(Map.of(LEADER, 1L, FOLLOWER, NODE_EPOCH));
        assertThat(proposal.leaderEpoch()).isEqualTo(4);
        assertThat(propose(state)).as("one at a time").isNull();
    }

    @Test
    void aFollowerThatFellOutOfSyncIsNotProposedAgainForItsOldPosition() {
        var state = leader(BOTH, BOTH, 2);
        fetch(state, FOLLOWER, 0);
        state.onAppended(10, nowMs);
        nowMs += 2 * LAG_MAX_MS;
        assertThat(propose(state).members()).containsOnlyKeys(LEADER);
        decide(state, BOTH, BOTH, ALONE);

        assertThat(propose(state)).as("it still lacks the ten").isNull();
        fetch(state, FOLLOWER, 10);
        assertThat(propose(state).members()).containsOnlyKeys(LEADER, FOLLOWER);
    }

    @Test
    void anInactiveFollowerIsNotProposed() {
        var state = leader(BOTH, ALONE, 1);
        fetch(state, FOLLOWER, 0);
        isActive = id -> false;
        assertThat(state.propose(1, nowMs)).isNull();
    }

    @Test
    void aFollowerMustReachTheLeadersEpochStartBeforeItJoins() {
        var state = begin(image(BOTH, ALONE), 9, 5, 2);
        fetch(state, FOLLOWER, 7);
        assertThat(propose(state)).isNull();
        fetch(state, FOLLOWER, 9);
        assertThat(propose(state)).isNotNull();
    }

    @Test
    void aReplicaProposedToJoinCountsAsInSyncUntilTheControllerResponds() {
        var state = leader(BOTH, ALONE, 1);
        fetch(state, FOLLOWER, 0);
        Proposal proposal = propose(state);
        nowMs += 10 * LAG_MAX_MS;
        state.onAppended(10, nowMs);
        nowMs += 10 * LAG_MAX_MS;
        assertThat(state.onLocalDurable(10, nowMs)).isFalse();
        assertThat(state.onProposalRejected(proposal, nowMs, 100)).isTrue();
        assertThat(state.highWatermark()).isEqualTo(10);
    }

    @Test
    void aReplicaProposedToLeaveCountsAsInSyncUntilTheControllerResponds() {
        var state = leader(BOTH, BOTH, 1);
        state.onAppended(10, nowMs);
        nowMs += 2 * LAG_MAX_MS;
        assertThat(propose(state).members()).containsOnlyKeys(LEADER);
        assertThat(state.onLocalDurable(10, nowMs)).isFalse();
        assertThat(decide(state, BOTH, BOTH, ALONE)).isTrue();
    }

    @Test
    void afterARejectionTheNextProposalIsDelayed() {
        var state = leader(BOTH, ALONE, 1);
        fetch(state, FOLLOWER, 0);
        state.onProposalRejected(propose(state), nowMs, 100);
        assertThat(propose(state)).isNull();
        nowMs += 100;
        assertThat(propose(state)).isNotNull();
    }

    @Test
    void aRejectionOfAnOlderProposalDoesNotAffectThePendingOne() {
        var state = leader(ALL, ALONE, 1);
        fetch(state, FOLLOWER, 0);
        Proposal older = propose(state);
        decide(state, ALL, ALONE, BOTH);
        fetch(state, THIRD, 0);
        propose(state);
        nowMs += 10 * LAG_MAX_MS;
        state.onAppended(10, nowMs);
        fetch(state, FOLLOWER, 10);
        nowMs += 10 * LAG_MAX_MS;

        assertThat(state.onProposalRejected(older, nowMs, 100)).isFalse();
        assertThat(state.onLocalDurable(10, nowMs)).as("the third may be in the ISR").isFalse();
    }

    @Test
    void aFetchOfAnEarlierIncarnationIsNotCounted() {
        var state = leader(BOTH, BOTH, 1);
        state.onLocalDurable(10, nowMs);
        state.onFollowerFetch(FOLLOWER, NODE_EPOCH + 1, 2, 0, nowMs);
        assertThat(state.onFollowerFetch(FOLLOWER, NODE_EPOCH, 10, 0, nowMs)).isFalse();
        assertThat(state.highWatermark()).isEqualTo(2);
    }

    @Test
    void aFetchOfABrokerThatIsNotAReplicaIsNotCounted() {
        var state = leader(BOTH, ALONE, 1);
        assertThat(state.onFollowerFetch(9, NODE_EPOCH, 10, 0, nowMs)).isFalse();
        assertThat(propose(state)).isNull();
    }

    @Test
    void aFollowerJoinsOnlyWithTheLogStartOffset() {
        var state = begin(image(BOTH, ALONE), 20, 20, 1);
        state.requireLogStartOffset(7, nowMs);
        state.onFollowerFetch(FOLLOWER, NODE_EPOCH, 20, 6, nowMs);
        assertThat(propose(state)).isNull();

        state.onFollowerFetch(FOLLOWER, NODE_EPOCH, 20, 7, nowMs);
        assertThat(propose(state).members()).containsKey(FOLLOWER);

        state.requireLogStartOffset(9, nowMs);
        assertThat(state.isLogStartOffsetReplicated(9))
                .as("the controller may have agreed")
                .isFalse();
    }

    @Test
    void aFollowerThatDoesNotReportTheLogStartOffsetLeavesTheIsr() {
        var state = begin(image(BOTH, BOTH), 20, 20, 1);
        fetch(state, FOLLOWER, 20);
        nowMs += 10 * LAG_MAX_MS;
        state.requireLogStartOffset(7, nowMs);
        nowMs += LAG_MAX_MS;
        assertThat(propose(state)).isNull();

        nowMs++;
        assertThat(propose(state).members()).containsOnlyKeys(LEADER);
        assertThat(state.isLogStartOffsetReplicated(7)).isFalse();
        decide(state, BOTH, BOTH, ALONE);
        assertThat(state.isLogStartOffsetReplicated(7)).isTrue();
    }

    @Test
    void noLogStartOffsetIsReplicatedWhileAnEligibleReplicaMayLackIt() {
        var state = begin(image(BOTH, BOTH), 20, 20, 2);
        state.requireLogStartOffset(7, nowMs);
        decide(state, BOTH, BOTH, ALONE);
        assertThat(state.isLogStartOffsetReplicated(7)).isFalse();
    }

    private boolean fetch(LeaderState state, int replica, long offset) {
        return state.onFollowerFetch(replica, NODE_EPOCH, offset, 0, nowMs);
    }

    private boolean decide(
            LeaderState state, List<Integer> replicas, List<Integer> before, List<Integer> isr) {
        return state.onChanged(image(replicas, before).withIsr(isr, List.of()), nowMs);
    }

    private Proposal propose(LeaderState state) {
        return state.propose(1, nowMs);
    }

    /** A leader whose log is empty. */
    private LeaderState leader(List<Integer> replicas, List<Integer> isr, int minInSync) {
        return begin(image(replicas, isr), 0, 0, minInSync);
    }

    private LeaderState begin(
            PartitionImage image, long endOffset, long highWatermark, int minInSync) {
        return new LeaderState(
                LEADER,
                image,
                endOffset,
                highWatermark,
                minInSync,
                () -> LAG_MAX_MS,
                id -> isActive.test(id),
                nowMs);
    }

    private static PartitionImage image(List<Integer> replicas, List<Integer> isr) {
        return new PartitionImage(
                0,
                replicas,
                isr,
                List.of(),
                List.of(),
                LEADER,
                4,
                0,
                List.of(),
                List.of(),
                replicas.stream().map(_ -> PartitionImage.UNASSIGNED_DIRECTORY).toList(),
                PartitionImage.NO_COORDINATOR);
    }
}
