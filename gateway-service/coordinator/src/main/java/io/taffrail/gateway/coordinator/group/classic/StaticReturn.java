package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.Objects;

/**
 * Handles a static member that joins without a member id because its process restarted (KIP-345).
 * It gets a new id, which fences the old process. In a stable group, it takes over its assignment
 * without a rebalance.
 */
final class StaticReturn {

    private final Rebalance rebalance;

    StaticReturn(Rebalance rebalance) {
        this.rebalance = rebalance;
    }

    void handle(
            ClassicGroup group,
            ClassicMember before,
            String memberId,
            Join join,
            Reply<JoinAnswer> reply,
            Turn<GroupEntry> turn) {
        String leaderBefore = Objects.requireNonNullElse(group.leader(), "");
        PendingReplies.refuseAll(before, fenced(group, before), turn);
        MemberSessions.end(group, before.id(), turn);
        ClassicMember member = group.rename(before, memberId);
        member.update(join);
        MemberSessions.renew(group, member, turn);

        if (group.is(ClassicState.STABLE)) {
            String elected = ProtocolVote.elect(group.members());
            ClassicGroupWritten written = group.written(ClassicMember::assignment, turn.nowMs());
            boolean fits = turn.objection(written) == null;
            if (fits && Objects.equals(elected, group.protocolName())) {
                turn.write(written);
                turn.grant(
                        reply,
                        join.canSkipAssignment()
                                ? JoinResponses.back(group, member)
                                : JoinResponses.backUnawares(group, member, leaderBefore));
                return;
            }
        }
        // While a rebalance is completing, the leader assigns to the old id, so the rebalance must
        // restart.
        PendingReplies.joinOf(group, member, reply, turn);
        rebalance.beginOrGoOn(
                group,
                Trigger.joined(
                        member, "static member " + join.instanceId() + " rejoined as " + memberId),
                turn);
    }

    private static Rejected fenced(ClassicGroup group, ClassicMember before) {
        return new Rejected(
                ErrorCode.FENCED_INSTANCE_ID,
                "another process has joined group %s as %s: give each process a unique instance id"
                        .formatted(group.id(), before.instanceId()));
    }
}
