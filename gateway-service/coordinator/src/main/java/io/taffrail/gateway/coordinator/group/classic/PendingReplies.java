package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;

/** The pending JoinGroup and SyncGroup requests of members. Each gets exactly one response. */
final class PendingReplies {

    private PendingReplies() {}

    static void joinOf(
            ClassicGroup group,
            ClassicMember member,
            Reply<JoinAnswer> reply,
            Turn<GroupEntry> turn) {
        refuseJoin(member, retried(group, member), turn);
        member.awaitJoin(reply);
    }

    static void syncOf(
            ClassicGroup group,
            ClassicMember member,
            Reply<SyncAnswer> reply,
            Turn<GroupEntry> turn) {
        refuseSync(member, retried(group, member), turn);
        member.awaitSync(reply);
    }

    static void grantJoin(ClassicMember member, JoinAnswer answer, Turn<GroupEntry> turn) {
        Reply<JoinAnswer> waiting = member.takeAwaitedJoin();
        if (waiting != null) {
            turn.grant(waiting, answer);
        }
    }

    static void refuseJoin(ClassicMember member, Rejected rejected, Turn<GroupEntry> turn) {
        Reply<JoinAnswer> waiting = member.takeAwaitedJoin();
        if (waiting != null) {
            turn.refuse(waiting, rejected);
        }
    }

    static void refuseSync(ClassicMember member, Rejected rejected, Turn<GroupEntry> turn) {
        Reply<SyncAnswer> waiting = member.takeAwaitedSync();
        if (waiting != null) {
            turn.refuse(waiting, rejected);
        }
    }

    /** Rejects the member's pending requests, which would otherwise get no response. */
    static void refuseAll(ClassicMember member, Rejected rejected, Turn<GroupEntry> turn) {
        refuseJoin(member, rejected, turn);
        refuseSync(member, rejected, turn);
    }

    /**
     * A client retries when its connection breaks, and never reads the response to the first
     * request.
     */
    private static Rejected retried(ClassicGroup group, ClassicMember member) {
        return new Rejected(
                ErrorCode.REBALANCE_IN_PROGRESS,
                "member %s of group %s sent a newer request, which supersedes this one"
                        .formatted(member.id(), group.id()));
    }
}
