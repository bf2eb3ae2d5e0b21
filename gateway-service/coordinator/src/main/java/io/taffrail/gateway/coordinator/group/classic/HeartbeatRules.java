package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Heartbeat;
import io.taffrail.kernel.fault.Rejection;

/** Handles heartbeats and session timeouts. */
final class HeartbeatRules {

    private final Rebalance rebalance;

    HeartbeatRules(Rebalance rebalance) {
        this.rebalance = rebalance;
    }

    void handle(
            ClassicGroup group,
            Heartbeat beat,
            Reply<ClassicHeartbeatResult> reply,
            Turn<GroupEntry> turn) {
        Rejection rejection =
                MemberValidation.ofMemberIn(
                        group, beat.memberId(), beat.instanceId(), beat.generation());
        ClassicMember member = group.find(beat.memberId());
        if (rejection != null || member == null) {
            turn.reject(
                    reply,
                    rejection != null
                            ? rejection
                            : MemberValidation.unknown(group.id(), "member " + beat.memberId()));
            return;
        }
        MemberSessions.renew(group, member, turn);
        if (group.is(ClassicState.PREPARING_REBALANCE)) {
            turn.reject(reply, MemberValidation.rebalancing(group));
        } else {
            turn.succeed(reply, ClassicHeartbeatResult.AND_WELL);
        }
    }

    void onSessionEnds(ClassicGroup group, String memberId, Turn<GroupEntry> turn) {
        if (group.isPendingMember(memberId)) {
            group.removePendingMember(memberId);
            rebalance.endIfComplete(group, turn);
            return;
        }
        ClassicMember member = group.find(memberId);
        boolean waitsForUs =
                member != null
                        && !member.isNew()
                        && (member.isAwaitingJoin() || member.isAwaitingSync());
        if (member == null || waitsForUs) {
            // A member that awaits a response sends no heartbeats, and its session restarts with
            // the response.
            return;
        }
        PendingReplies.rejectAll(
                member, MemberValidation.unknown(group.id(), "member " + memberId), turn);
        group.remove(memberId);
        rebalance.startOrContinue(group, Trigger.sessionTimeout(member), turn);
    }
}
