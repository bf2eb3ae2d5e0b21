package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Sync;
import io.taffrail.gateway.coordinator.group.classic.ClassicTimer.SyncPhaseEnds;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles SyncGroup: members wait until the leader has sent the assignments. These are written to
 * the log before any member receives them, so that all members keep their partitions after a
 * failover.
 */
final class SyncGroupRules {

    private final Rebalance rebalance;

    SyncGroupRules(Rebalance rebalance) {
        this.rebalance = rebalance;
    }

    void handle(ClassicGroup group, Sync sync, Reply<SyncAnswer> reply, Turn<GroupEntry> turn) {
        Rejected wrong =
                MemberValidation.ofMemberIn(
                        group, sync.memberId(), sync.instanceId(), sync.generation());
        if (wrong == null) {
            wrong = judgeProtocol(group, sync);
        }
        if (wrong == null && group.is(ClassicState.PREPARING_REBALANCE)) {
            wrong = MemberValidation.rebalancing(group);
        }
        ClassicMember member = group.find(sync.memberId());
        if (wrong != null || member == null) {
            turn.refuse(
                    reply,
                    wrong != null
                            ? wrong
                            : MemberValidation.unknown(group.id(), "member " + sync.memberId()));
            return;
        }
        group.hasSynced(member.id());
        if (group.unsynced().isEmpty()) {
            turn.cancel(new SyncPhaseEnds(group.id()));
        }
        if (group.is(ClassicState.STABLE)) {
            turn.grant(reply, assigned(group, member));
            MemberSessions.renew(group, member, turn);
            return;
        }
        PendingReplies.syncOf(group, member, reply, turn);
        if (group.isLeader(member.id())) {
            ClassicGroupWritten written =
                    group.written(
                            each -> sync.assignments().getOrDefault(each.id(), OpaqueBytes.EMPTY),
                            turn.nowMs());
            Rejected tooLarge = turn.objection(written);
            if (tooLarge == null) {
                // Replaying the entry makes the group stable.
                turn.write(written);
                answerAll(group, turn);
            } else {
                refuseAll(group, tooLarge, turn);
            }
        }
    }

    /**
     * Rejects all waiting members and rebalances again, since the membership may have changed by
     * then.
     */
    private void refuseAll(ClassicGroup group, Rejected reason, Turn<GroupEntry> turn) {
        for (ClassicMember member : group.members()) {
            if (member.isAwaitingSync()) {
                PendingReplies.refuseSync(member, reason, turn);
                MemberSessions.renew(group, member, turn);
            }
        }
        rebalance.beginOrGoOn(
                group, Trigger.other("its assignments are too large to be written"), turn);
    }

    private static void answerAll(ClassicGroup group, Turn<GroupEntry> turn) {
        for (ClassicMember member : group.members()) {
            Reply<SyncAnswer> waiting = member.takeAwaitedSync();
            if (waiting != null) {
                turn.grant(waiting, assigned(group, member));
                // Its session was not renewed while it waited.
                MemberSessions.renew(group, member, turn);
            }
        }
    }

    /** Removes members that joined but did not sync. The others rebalance without them. */
    void onSyncPhaseEnds(ClassicGroup group, Turn<GroupEntry> turn) {
        boolean isLate =
                group.is(ClassicState.COMPLETING_REBALANCE) || group.is(ClassicState.STABLE);
        if (!isLate || group.unsynced().isEmpty()) {
            return;
        }
        List<String> lost = List.copyOf(group.unsynced());
        Trigger trigger = Trigger.other(lost + " did not sync");
        for (String memberId : lost) {
            ClassicMember member = group.find(memberId);
            trigger = member == null ? trigger : Trigger.late(member, trigger.words());
            group.remove(memberId);
            MemberSessions.end(group, memberId, turn);
        }
        rebalance.beginOrGoOn(group, trigger, turn);
    }

    private static SyncAnswer assigned(ClassicGroup group, ClassicMember member) {
        return new SyncAnswer(group.protocolType(), group.protocolName(), member.assignment());
    }

    /** KIP-559: a protocol type or name in the request must match the group's. */
    private static @Nullable Rejected judgeProtocol(ClassicGroup group, Sync sync) {
        boolean agrees =
                (sync.protocolType() == null || sync.protocolType().equals(group.protocolType()))
                        && (sync.protocolName() == null
                                || sync.protocolName().equals(group.protocolName()));
        if (agrees) {
            return null;
        }
        return new Rejected(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                "group %s uses protocol %s %s, but member %s uses %s %s: rejoin the group"
                        .formatted(
                                group.id(),
                                group.protocolType(),
                                group.protocolName(),
                                sync.memberId(),
                                sync.protocolType(),
                                sync.protocolName()));
    }
}
