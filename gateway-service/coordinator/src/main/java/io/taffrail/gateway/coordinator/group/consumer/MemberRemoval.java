package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberAssigned;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberSubscribed;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberTarget;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerTimer.RevocationTimer;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import java.util.List;
import java.util.Objects;

/**
 * Removes members that leave permanently or temporarily, time out, or end with their gateway. If no
 * KIP-848 member remains, the others continue under the classic protocol.
 */
final class MemberRemoval {

    private final Conversions conversions;

    MemberRemoval(Conversions conversions) {
        this.conversions = conversions;
    }

    void leave(
            ConsumerGroup group,
            Heartbeat heartbeat,
            Reply<ConsumerHeartbeatResult> reply,
            Turn<GroupEntry> turn) {
        ConsumerMember found = MemberChecks.find(group, heartbeat);
        Rejection rejection = MemberChecks.validate(group, heartbeat, found, Integer.MAX_VALUE);
        if (rejection != null) {
            turn.reject(reply, rejection);
            return;
        }
        ConsumerMember member = Objects.requireNonNull(found, "an unknown member is rejected");
        if (heartbeat.memberEpoch() == Heartbeat.LEAVE_STATIC) {
            turn.write(new MemberAssigned(group.id(), member.id(), member.assignment().away()));
            turn.cancel(new RevocationTimer(group.id(), member.id()));
        } else {
            group.recentRebalances()
                    .add(turn.now(), Cause.LEFT, member.subscription().clientId(), 0);
            remove(group, List.of(member), turn);
        }
        turn.succeed(
                reply, new ConsumerHeartbeatResult(member.id(), heartbeat.memberEpoch(), 0, null));
    }

    /** Removes members. The others get their partitions with the next epoch or generation. */
    void remove(ConsumerGroup group, List<ConsumerMember> gone, Turn<GroupEntry> turn) {
        if (gone.isEmpty()) {
            return;
        }
        for (ConsumerMember member : gone) {
            deleteEntries(group, member, turn);
            Regexes.dropIfUnused(group, member.subscription().regex(), turn);
        }
        // A downgrade does not bump the epoch: in a new generation, members would have to discard
        // what they read before they could commit it.
        if (conversions.canDowngrade(List.copyOf(group.members()))) {
            conversions.downgrade(group, turn);
        } else {
            GroupEpochs.bumpEpoch(group, turn);
        }
    }

    /** A static member has returned with a new id, and inherits all of its previous state. */
    void replace(
            ConsumerGroup group, ConsumerMember former, String memberId, Turn<GroupEntry> turn) {
        var target = group.target(former.id());
        deleteEntries(group, former, turn);
        turn.write(new MemberSubscribed(group.id(), memberId, former.subscription()));
        turn.write(new MemberTarget(group.id(), memberId, target));
        turn.write(new MemberAssigned(group.id(), memberId, former.assignment().inherited()));
    }

    private static void deleteEntries(
            ConsumerGroup group, ConsumerMember member, Turn<GroupEntry> turn) {
        turn.write(new MemberAssigned(group.id(), member.id(), null));
        turn.write(new MemberTarget(group.id(), member.id(), null));
        turn.write(new MemberSubscribed(group.id(), member.id(), null));
        MemberTimeouts.cancelAll(group, member, turn);
    }
}
