package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.classic.ClassicHeartbeatResult;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Heartbeat;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Leave;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Sync;
import io.taffrail.gateway.coordinator.group.classic.LeaveResult;
import io.taffrail.gateway.coordinator.group.classic.LeavingMember;
import io.taffrail.gateway.coordinator.group.classic.OpaqueBytes;
import io.taffrail.gateway.coordinator.group.classic.SyncResult;
import io.taffrail.gateway.coordinator.group.embedded.EmbeddedAssignment;
import io.taffrail.gateway.coordinator.group.embedded.EmbeddedSubscription;
import io.taffrail.gateway.coordinator.group.embedded.MalformedConsumerProtocolException;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Handles SyncGroup, Heartbeat and LeaveGroup in a KIP-848 group. A heartbeat response instructs a
 * member to rejoin, and the sync response has its assignment.
 */
final class ClassicMemberRequests {

    private static final String CONSUMER = "consumer";

    private final GroupEpochs epochs;
    private final MemberTimeouts sessions;
    private final MemberRemoval removal;

    ClassicMemberRequests(GroupEpochs epochs, MemberTimeouts sessions, MemberRemoval removal) {
        this.epochs = epochs;
        this.sessions = sessions;
        this.removal = removal;
    }

    void sync(ConsumerGroup group, Sync sync, Reply<SyncResult> reply, Turn<GroupEntry> turn) {
        Rejection rejection =
                validate(group, sync.memberId(), sync.instanceId(), sync.generation());
        ConsumerMember member = group.member(sync.memberId());
        ClassicMemberState classic = member == null ? null : member.subscription().classic();
        if (rejection != null || member == null || classic == null) {
            turn.reject(reply, orUnknown(rejection, group, sync.memberId()));
            return;
        }
        String protocolName = classic.preferred().name();
        boolean agrees =
                (sync.protocolType() == null || sync.protocolType().equals(CONSUMER))
                        && (sync.protocolName() == null
                                || sync.protocolName().equals(protocolName));
        boolean isOvertaken =
                group.epoch() > member.epoch()
                        && member.assignment().state() != MemberState.UNREVOKED_PARTITIONS;
        if (!agrees) {
            turn.reject(reply, otherProtocol(group, sync, protocolName));
        } else if (isOvertaken) {
            sessions.awaitJoin(group, member, turn);
            turn.reject(reply, rebalancing(group, member));
        } else {
            MemberTimeouts.onSynced(group, member, turn);
            sessions.renew(group, member, turn);
            turn.succeed(
                    reply,
                    new SyncResult(CONSUMER, protocolName, assignment(member, classic, turn)));
        }
    }

    private static OpaqueBytes assignment(
            ConsumerMember member, ClassicMemberState classic, Turn<GroupEntry> turn) {
        short version;
        try {
            version = EmbeddedSubscription.read(classic.preferred().metadata().bytes()).version();
        } catch (MalformedConsumerProtocolException e) {
            throw new IllegalStateException(
                    member.id() + " was admitted without a subscription", e);
        }
        return new OpaqueBytes(
                EmbeddedAssignment.write(
                        member.assignment().assigned().partitions(), version, turn.image()));
    }

    void heartbeat(
            ConsumerGroup group,
            Heartbeat beat,
            Reply<ClassicHeartbeatResult> reply,
            Turn<GroupEntry> turn) {
        Rejection rejection =
                validate(group, beat.memberId(), beat.instanceId(), beat.generation());
        ConsumerMember member = group.member(beat.memberId());
        if (rejection != null || member == null) {
            turn.reject(reply, orUnknown(rejection, group, beat.memberId()));
            return;
        }
        sessions.renew(group, member, turn);
        // Without a leader only the coordinator sees that topics have changed.
        epochs.advance(group, false, turn);
        if (mustRejoin(group, member)) {
            sessions.awaitJoin(group, member, turn);
            turn.reject(reply, rebalancing(group, member));
        } else {
            turn.succeed(reply, ClassicHeartbeatResult.AND_WELL);
        }
    }

    private static boolean mustRejoin(ConsumerGroup group, ConsumerMember member) {
        return member.epoch() < group.epoch()
                || switch (member.assignment().state()) {
                    case STABLE -> false;
                    case UNREVOKED_PARTITIONS -> true;
                    case UNRELEASED_PARTITIONS -> !group.mustWait(member);
                };
    }

    void leave(
            ConsumerGroup group,
            Leave leave,
            Reply<List<LeaveResult>> reply,
            Turn<GroupEntry> turn) {
        List<LeaveResult> outcomes = new ArrayList<>();
        Map<String, ConsumerMember> gone = new LinkedHashMap<>();
        for (LeavingMember leaver : leave.leavers()) {
            ConsumerMember member = find(group, leaver.memberId(), leaver.instanceId());
            Rejection rejection = null;
            if (member == null) {
                rejection =
                        leaver.instanceId() == null
                                ? ConsumerGroupErrors.unknownMember(group.id(), leaver.memberId())
                                : ConsumerGroupErrors.unknownInstance(leaver.instanceId());
            } else if (!leaver.memberId().isEmpty() && leaver.instanceId() != null) {
                rejection = validateInstance(group, leaver.memberId(), leaver.instanceId());
            }
            if (member != null && rejection == null) {
                gone.put(member.id(), member);
            }
            outcomes.add(new LeaveResult(leaver, rejection));
        }
        gone.values().stream()
                .findFirst()
                .ifPresent(first ->
                        group.recentRebalances()
                                .add(turn.now(), Cause.LEFT, first.subscription().clientId(), 0));
        removal.remove(group, List.copyOf(gone.values()), turn);
        turn.succeed(reply, List.copyOf(outcomes));
    }

    private static @Nullable ConsumerMember find(
            ConsumerGroup group, String memberId, @Nullable String instanceId) {
        return instanceId == null ? group.member(memberId) : group.staticMember(instanceId);
    }

    /** Checks that the instance id belongs to that member. */
    static @Nullable Rejection validateInstance(
            ConsumerGroup group, String memberId, String instanceId) {
        ConsumerMember owner = group.staticMember(instanceId);
        if (owner == null) {
            return ConsumerGroupErrors.unknownInstance(instanceId);
        }
        return owner.id().equals(memberId)
                ? null
                : ConsumerGroupErrors.fencedInstance(memberId, instanceId, owner.id());
    }

    private static @Nullable Rejection validate(
            ConsumerGroup group, String memberId, @Nullable String instanceId, int generation) {
        if (instanceId != null) {
            Rejection ofInstance = validateInstance(group, memberId, instanceId);
            if (ofInstance != null) {
                return ofInstance;
            }
        }
        ConsumerMember member = group.member(memberId);
        if (member == null) {
            return ConsumerGroupErrors.unknownMember(group.id(), memberId);
        }
        if (!member.usesClassicProtocol()) {
            return ConsumerGroupErrors.notClassic(memberId);
        }
        return generation == member.epoch()
                ? null
                : new Rejection(
                        ErrorCode.ILLEGAL_GENERATION,
                        "member %s of group %s sent generation %d, but is at generation %d: rejoin the group"
                                .formatted(memberId, group.id(), generation, member.epoch()));
    }

    private static Rejection orUnknown(
            @Nullable Rejection rejection, ConsumerGroup group, String memberId) {
        return Objects.requireNonNullElseGet(
                rejection, () -> ConsumerGroupErrors.unknownMember(group.id(), memberId));
    }

    private static Rejection rebalancing(ConsumerGroup group, ConsumerMember member) {
        return new Rejection(
                ErrorCode.REBALANCE_IN_PROGRESS,
                ("group %s is at epoch %d, but member %s is at epoch %d with assignment changes pending:"
                                + " rejoin the group")
                        .formatted(group.id(), group.epoch(), member.id(), member.epoch()));
    }

    private static Rejection otherProtocol(ConsumerGroup group, Sync sync, String protocolName) {
        return new Rejection(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                "member %s of group %s joined with protocol consumer %s, but synced with %s %s: rejoin the group"
                        .formatted(
                                sync.memberId(),
                                group.id(),
                                protocolName,
                                sync.protocolType(),
                                sync.protocolName()));
    }
}
