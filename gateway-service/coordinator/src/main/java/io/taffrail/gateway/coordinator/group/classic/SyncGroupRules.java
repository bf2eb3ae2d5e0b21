package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Sync;
import io.taffrail.gateway.coordinator.group.classic.ClassicTimer.SyncPhaseEnds;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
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

    void handle(ClassicGroup group, Sync sync, Reply<SyncResult> reply, Turn<GroupEntry> turn) {
        Rejection rejection =
                MemberValidation.ofMemberIn(
                        group, sync.memberId(), sync.instanceId(), sync.generation());
        if (rejection == null) {
            rejection = validateProtocol(group, sync);
        }
        if (rejection == null && group.is(ClassicState.PREPARING_REBALANCE)) {
            rejection = MemberValidation.rebalancing(group);
        }
        ClassicMember member = group.find(sync.memberId());
        if (rejection != null || member == null) {
            turn.reject(
                    reply,
                    rejection != null
                            ? rejection
                            : MemberValidation.unknown(group.id(), "member " + sync.memberId()));
            return;
        }
        group.markSynced(member.id());
        if (group.unsynced().isEmpty()) {
            turn.cancel(new SyncPhaseEnds(group.id()));
        }
        if (group.is(ClassicState.STABLE)) {
            turn.succeed(reply, assigned(group, member));
            MemberSessions.renew(group, member, turn);
            return;
        }
        PendingReplies.syncOf(group, member, reply, turn);
        if (group.isLeader(member.id())) {
            ClassicGroupWritten written =
                    group.written(
                            each -> sync.assignments().getOrDefault(each.id(), OpaqueBytes.EMPTY),
                            turn.nowMs());
            Rejection tooLarge = turn.rejection(written);
            if (tooLarge == null) {
                // Replaying the entry makes the group stable.
                turn.write(written);
                respondToAll(group, turn);
            } else {
                rejectAll(group, tooLarge, turn);
            }
        }
    }

    /**
     * Rejects all waiting members and rebalances again, since the membership may have changed by
     * then.
     */
    private void rejectAll(ClassicGroup group, Rejection reason, Turn<GroupEntry> turn) {
        for (ClassicMember member : group.members()) {
            if (member.isAwaitingSync()) {
                PendingReplies.rejectSync(member, reason, turn);
                MemberSessions.renew(group, member, turn);
            }
        }
        rebalance.startOrContinue(
                group, Trigger.other("its assignments are too large to be written"), turn);
    }

    private static void respondToAll(ClassicGroup group, Turn<GroupEntry> turn) {
        for (ClassicMember member : group.members()) {
            Reply<SyncResult> waiting = member.takeAwaitedSync();
            if (waiting != null) {
                turn.succeed(waiting, assigned(group, member));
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
            trigger =
                    member == null
                            ? trigger
                            : Trigger.rebalanceTimeout(member, trigger.description());
            group.remove(memberId);
            MemberSessions.end(group, memberId, turn);
        }
        rebalance.startOrContinue(group, trigger, turn);
    }

    private static SyncResult assigned(ClassicGroup group, ClassicMember member) {
        return new SyncResult(group.protocolType(), group.protocolName(), member.assignment());
    }

    /** KIP-559: a protocol type or name in the request must match the group's. */
    private static @Nullable Rejection validateProtocol(ClassicGroup group, Sync sync) {
        boolean agrees =
                (sync.protocolType() == null || sync.protocolType().equals(group.protocolType()))
                        && (sync.protocolName() == null
                                || sync.protocolName().equals(group.protocolName()));
        if (agrees) {
            return null;
        }
        return new Rejection(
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
