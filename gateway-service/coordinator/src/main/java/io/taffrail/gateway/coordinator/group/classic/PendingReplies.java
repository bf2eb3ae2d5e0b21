package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;

/** The pending JoinGroup and SyncGroup requests of members. Each gets exactly one response. */
final class PendingReplies {

    private PendingReplies() {}

    static void joinOf(
            ClassicGroup group,
            ClassicMember member,
            Reply<JoinResult> reply,
            Turn<GroupEntry> turn) {
        rejectJoin(member, retried(group, member), turn);
        member.awaitJoin(reply);
    }

    static void syncOf(
            ClassicGroup group,
            ClassicMember member,
            Reply<SyncResult> reply,
            Turn<GroupEntry> turn) {
        rejectSync(member, retried(group, member), turn);
        member.awaitSync(reply);
    }

    static void completeJoin(ClassicMember member, JoinResult response, Turn<GroupEntry> turn) {
        Reply<JoinResult> waiting = member.takeAwaitedJoin();
        if (waiting != null) {
            turn.succeed(waiting, response);
        }
    }

    static void rejectJoin(ClassicMember member, Rejection rejection, Turn<GroupEntry> turn) {
        Reply<JoinResult> waiting = member.takeAwaitedJoin();
        if (waiting != null) {
            turn.reject(waiting, rejection);
        }
    }

    static void rejectSync(ClassicMember member, Rejection rejection, Turn<GroupEntry> turn) {
        Reply<SyncResult> waiting = member.takeAwaitedSync();
        if (waiting != null) {
            turn.reject(waiting, rejection);
        }
    }

    /** Rejects the member's pending requests, which would otherwise get no response. */
    static void rejectAll(ClassicMember member, Rejection rejection, Turn<GroupEntry> turn) {
        rejectJoin(member, rejection, turn);
        rejectSync(member, rejection, turn);
    }

    /**
     * A client retries when its connection breaks, and never reads the response to the first
     * request.
     */
    private static Rejection retried(ClassicGroup group, ClassicMember member) {
        return new Rejection(
                ErrorCode.REBALANCE_IN_PROGRESS,
                "member %s of group %s sent a newer request, which supersedes this one"
                        .formatted(member.id(), group.id()));
    }
}
