package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.CurrentAssignment;
import io.taffrail.gateway.coordinator.group.consumer.MemberHeartbeat;
import io.taffrail.gateway.coordinator.group.consumer.MemberState;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberAssigned;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberJoined;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberTarget;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.TargetEpoch;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the membership of those who leave, time out or are replaced. Timers are not in the log, so
 * they restart after a load.
 */
final class StreamsSessions {
    private static final Logger LOG = LoggerFactory.getLogger(StreamsSessions.class);

    private StreamsSessions() {}

    static void renew(
            StreamsGroup group, String memberId, StreamsSettings settings, Turn<GroupEntry> turn) {
        turn.schedule(new StreamsTimer.Session(group.id(), memberId), settings.sessionTimeoutMs());
    }

    /** Writes the member's next assignment, and limits the time for its revocation. */
    static void assign(
            StreamsGroup group,
            StreamsMember member,
            CurrentAssignment next,
            Turn<GroupEntry> turn) {
        turn.write(new MemberAssigned(group.id(), member.id(), next));
        awaitRevocation(group, member, next, turn);
    }

    private static void awaitRevocation(
            StreamsGroup group,
            StreamsMember member,
            CurrentAssignment assignment,
            Turn<GroupEntry> turn) {
        var timer = new StreamsTimer.Revocation(group.id(), member.id());
        if (assignment.state() == MemberState.UNREVOKED_PARTITIONS) {
            turn.schedule(timer, Math.max(0, member.profile().rebalanceTimeoutMs()));
        } else {
            turn.cancel(timer);
        }
    }

    static void onLoaded(StreamsGroup group, StreamsSettings settings, Turn<GroupEntry> turn) {
        for (StreamsMember member : group.members()) {
            renew(group, member.id(), settings, turn);
            awaitRevocation(group, member, member.assignment(), turn);
        }
    }

    static void expire(
            StreamsGroup group,
            String memberId,
            Cause cause,
            StreamsSettings settings,
            Turn<GroupEntry> turn) {
        StreamsMember member = group.member(memberId);
        if (member == null) {
            return;
        }
        boolean isSilent = cause == Cause.SESSION_TIMEOUT;
        LOG.info(
                "group {} removed member {} with epoch {}: {}",
                group.id(),
                memberId,
                member.epoch(),
                isSilent ? "its session timed out" : "it did not revoke its tasks in time");
        remove(
                group,
                member,
                cause,
                isSilent ? settings.sessionTimeoutMs() : member.profile().rebalanceTimeoutMs(),
                turn);
    }

    static void leave(
            StreamsGroup group, StreamsMember member, int memberEpoch, Turn<GroupEntry> turn) {
        if (memberEpoch == MemberHeartbeat.LEAVE_STATIC) {
            assign(group, member, member.assignment().away(), turn);
        } else {
            remove(group, member, Cause.LEFT, 0, turn);
        }
    }

    /** A static member has returned, and inherits its previous tasks. */
    static void replace(
            StreamsGroup group, StreamsMember former, MemberJoined joined, Turn<GroupEntry> turn) {
        group.endShutdownIfAllStopped();
        PartitionSet target = group.target(former.id());
        deleteEntries(group, former.id(), turn);
        turn.write(joined);
        turn.write(new MemberTarget(group.id(), joined.memberId(), target));
        turn.write(
                new MemberAssigned(group.id(), joined.memberId(), former.assignment().inherited()));
    }

    private static void remove(
            StreamsGroup group,
            StreamsMember member,
            Cause cause,
            long timeoutMs,
            Turn<GroupEntry> turn) {
        group.recentRebalances().add(turn.now(), cause, member.profile().clientId(), timeoutMs);
        StreamsTargets.bumpEpoch(group, group.inputs(), turn);
        if (group.memberCount() == 1) {
            // The retention period of the group's offsets starts now.
            turn.write(
                    new TargetEpoch(
                            group.id(), new TargetEpoch.Value(group.epoch(), turn.nowMs())));
        }
        deleteEntries(group, member.id(), turn);
    }

    private static void deleteEntries(StreamsGroup group, String memberId, Turn<GroupEntry> turn) {
        turn.write(new MemberAssigned(group.id(), memberId, null));
        turn.write(new MemberTarget(group.id(), memberId, null));
        turn.write(new MemberJoined(group.id(), memberId, null));
        turn.cancel(new StreamsTimer.Session(group.id(), memberId));
        turn.cancel(new StreamsTimer.Revocation(group.id(), memberId));
    }
}
