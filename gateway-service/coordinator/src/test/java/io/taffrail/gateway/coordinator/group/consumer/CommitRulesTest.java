package io.taffrail.gateway.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The expected responses are those of a stock Kafka 4.3.1. */
class CommitRulesTest {

    private final Stage stage = new Stage().topic("a", 6);

    @Test
    void aCommitRequiresTheMembersCurrentEpoch() {
        stage.client("m1").join("a");

        assertThat(commit("m1", 2)).isNull();
        assertThat(commit("m1", 1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("m1", 3)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("m1", -1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("zz", 2)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(commit("", -1)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void anEmptyGroupAcceptsCommitsFromNonMembers() {
        stage.client("m1").join("a").leave();

        assertThat(commit("", -1)).isNull();
        assertThat(commit("m1", 2)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aTransactionalCommitNeedsTheCurrentEpochOrNoMember() {
        stage.client("m1").join("a");

        assertThat(reason(stage.group().validateCommit("m1", null, 1, true)))
                .isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(stage.group().validateCommit("", null, -1, true)).isNull();
    }

    @Test
    void offsetsAreReturnedToCurrentMembersAndToRequestsWithoutAMemberId() {
        stage.client("m1").join("a");

        assertThat(fetch("m1", 2)).isNull();
        assertThat(fetch(null, -1)).isNull();
        assertThat(fetch("m1", 1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(fetch("m1", -1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(fetch("", -1)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(fetch("zz", 3)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aLateCommitIsValidForPartitionsThatHaveNotMoved() {
        Client first = stage.client("m1").join("a");
        stage.client("m2").join("a");
        first.beat();
        first.beat();
        assertThat(first.epoch()).isEqualTo(3);

        assertThat(stage.group().hasHeldSince("m1", 2, stage.id("a"), 0)).isTrue();
        assertThat(stage.group().hasHeldSince("m1", 2, stage.id("a"), 5)).isFalse();
        assertThat(stage.group().hasHeldSince("m1", 1, stage.id("a"), 0)).isFalse();
        assertThat(stage.group().hasHeldSince("m2", 2, stage.id("a"), 5)).isFalse();
    }

    private @Nullable ErrorCode commit(String memberId, int epoch) {
        return reason(stage.group().validateCommit(memberId, null, epoch, false));
    }

    private @Nullable ErrorCode fetch(@Nullable String memberId, int epoch) {
        return reason(stage.group().validateFetch(memberId, epoch));
    }

    private static @Nullable ErrorCode reason(@Nullable Rejection rejected) {
        return rejected == null ? null : rejected.reason();
    }
}
