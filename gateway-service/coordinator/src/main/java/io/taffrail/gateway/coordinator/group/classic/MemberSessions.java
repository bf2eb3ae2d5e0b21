package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.classic.ClassicTimer.SessionEnds;

/** Schedules the session timeouts of members. */
final class MemberSessions {

    /**
     * A new member cannot send heartbeats before its first JoinGroup response. Its disappearance
     * would go unnoticed, and a client that keeps retrying would leave many dead members behind. As
     * in Kafka, it therefore gets this timeout, regardless of its session timeout.
     */
    static final int NEW_MEMBER_MS = 5 * 60 * 1000;

    private MemberSessions() {}

    static void renew(ClassicGroup group, ClassicMember member, Turn<GroupEntry> turn) {
        turn.schedule(new SessionEnds(group.id(), member.id()), member.sessionTimeoutMs());
    }

    static void beginNew(ClassicGroup group, ClassicMember member, Turn<GroupEntry> turn) {
        turn.schedule(new SessionEnds(group.id(), member.id()), NEW_MEMBER_MS);
    }

    static void beginPending(
            ClassicGroup group, String memberId, int sessionTimeoutMs, Turn<GroupEntry> turn) {
        turn.schedule(new SessionEnds(group.id(), memberId), sessionTimeoutMs);
    }

    static void end(ClassicGroup group, String memberId, Turn<GroupEntry> turn) {
        turn.cancel(new SessionEnds(group.id(), memberId));
    }
}
