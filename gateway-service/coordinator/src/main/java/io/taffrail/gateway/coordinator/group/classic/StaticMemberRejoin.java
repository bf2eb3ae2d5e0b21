package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.Objects;

/**
 * Handles a static member that joins without a member id because its process restarted (KIP-345).
 * It gets a new id, which fences the old process. In a stable group, it takes over its assignment
 * without a rebalance.
 */
final class StaticMemberRejoin {

    private final Rebalance rebalance;

    StaticMemberRejoin(Rebalance rebalance) {
        this.rebalance = rebalance;
    }

    void handle(
            ClassicGroup group,
            ClassicMember before,
            String memberId,
            Join join,
            Reply<JoinResult> reply,
            Turn<GroupEntry> turn) {
        String leaderBefore = Objects.requireNonNullElse(group.leader(), "");
        PendingReplies.rejectAll(before, fenced(group, before), turn);
        MemberSessions.end(group, before.id(), turn);
        ClassicMember member = group.rename(before, memberId);
        member.update(join);
        MemberSessions.renew(group, member, turn);

        if (group.is(ClassicState.STABLE)) {
            String elected = ProtocolVote.elect(group.members());
            ClassicGroupWritten written = group.written(ClassicMember::assignment, turn.nowMs());
            boolean fits = turn.rejection(written) == null;
            if (fits && Objects.equals(elected, group.protocolName())) {
                turn.write(written);
                turn.succeed(
                        reply,
                        join.canSkipAssignment()
                                ? JoinResponses.staticRejoin(group, member)
                                : JoinResponses.staticRejoinWithOldLeader(
                                        group, member, leaderBefore));
                return;
            }
        }
        // While a rebalance is completing, the leader assigns to the old id, so the rebalance must
        // restart.
        PendingReplies.joinOf(group, member, reply, turn);
        rebalance.startOrContinue(
                group,
                Trigger.joined(
                        member, "static member " + join.instanceId() + " rejoined as " + memberId),
                turn);
    }

    private static Rejection fenced(ClassicGroup group, ClassicMember before) {
        return new Rejection(
                ErrorCode.FENCED_INSTANCE_ID,
                "another process has joined group %s as %s: give each process a unique instance id"
                        .formatted(group.id(), before.instanceId()));
    }
}
