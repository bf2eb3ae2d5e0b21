package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Call;
import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.Group;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.Groups;
import io.taffrail.gateway.coordinator.group.classic.ClassicGroupWritten.Snapshot;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Describe;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Heartbeat;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Leave;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Sync;
import io.taffrail.gateway.coordinator.group.classic.ClassicTimer.JoinPhaseEnds;
import io.taffrail.gateway.coordinator.group.classic.ClassicTimer.SessionEnds;
import io.taffrail.gateway.coordinator.group.classic.ClassicTimer.SyncPhaseEnds;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of the classic protocol: finds the group of each request, timer and log entry,
 * and dispatches it to the matching rules. Owned by the coordinator partition's loop.
 */
public final class ClassicProtocol {

    private final Groups groups;
    private final Supplier<GroupSettings> settings;
    private final Rebalance rebalance;
    private final JoinGroupRules joining;
    private final SyncGroupRules syncing;
    private final HeartbeatRules liveness;
    private final LeaveGroupRules leaving;

    public ClassicProtocol(Groups groups, Supplier<GroupSettings> settings) {
        this.groups = groups;
        this.settings = settings;
        this.rebalance = new Rebalance(settings);
        this.joining = new JoinGroupRules(settings, rebalance);
        this.syncing = new SyncGroupRules(rebalance);
        this.liveness = new HeartbeatRules(rebalance);
        this.leaving = new LeaveGroupRules(rebalance);
    }

    public void handle(Call<?> call, ClassicRequest<?> request, Turn<GroupEntry> turn) {
        switch (request) {
            case Join join -> join(join, call.replyTo(join), turn);
            case Sync sync -> sync(sync, call.replyTo(sync), turn);
            case Heartbeat beat -> heartbeat(beat, call.replyTo(beat), turn);
            case Leave leave -> leave(leave, call.replyTo(leave), turn);
            case Describe describe -> describe(describe, call.replyTo(describe), turn);
        }
        removeIfUnused(request.groupId());
    }

    public void expire(ClassicTimer timer, Turn<GroupEntry> turn) {
        ClassicGroup group = find(timer.groupId());
        if (group == null) {
            return;
        }
        switch (timer) {
            case SessionEnds ends -> liveness.onSessionEnds(group, ends.memberId(), turn);
            case JoinPhaseEnds _ -> rebalance.onJoinPhaseEnds(group, turn);
            case SyncPhaseEnds _ -> syncing.onSyncPhaseEnds(group, turn);
        }
        removeIfUnused(timer.groupId());
    }

    public void replay(ClassicEntry entry) {
        switch (entry) {
            case ClassicGroupWritten written -> replay(written);
        }
    }

    private void replay(ClassicGroupWritten written) {
        Snapshot value = written.value();
        ClassicGroup known = find(written.groupId());
        if (value == null) {
            if (known != null) {
                groups.getOrCreate(written.groupId()).membership(null);
            }
            groups.removeIfUnused(written.groupId());
            return;
        }
        ClassicGroup group =
                known != null ? known : new ClassicGroup(written.groupId(), value.stateSinceMs());
        group.applySnapshot(value);
        groups.getOrCreate(written.groupId()).membership(group);
    }

    /** The members' last heartbeats are unknown, so their sessions restart. */
    public void onLoaded(Turn<GroupEntry> turn) {
        for (Group each : groups.all()) {
            if (!(each.membership() instanceof ClassicGroup group) || !group.hasMembers()) {
                continue;
            }
            for (ClassicMember member : group.members()) {
                MemberSessions.renew(group, member, turn);
            }
            if (group.members().size() > settings.get().maxSize()) {
                rebalance.startOrContinue(group, Trigger.other("it exceeds group.max.size"), turn);
            } else if (group.leader() == null) {
                rebalance.startOrContinue(group, Trigger.other("it has no leader yet"), turn);
            }
        }
    }

    /**
     * Takes over members from another protocol, and starts a rebalance.
     *
     * @param written has no leader, so that the next owner that replays it also starts the
     *     rebalance
     * @param offers the protocols that each member supports besides the one that was written
     */
    public void adopt(
            ClassicGroupWritten written,
            Map<String, List<OfferedProtocol>> offers,
            Turn<GroupEntry> turn) {
        turn.write(written);
        ClassicGroup group = Objects.requireNonNull(find(written.groupId()), "it was written");
        offers.forEach((memberId, protocols) -> {
            ClassicMember member = group.find(memberId);
            if (member != null) {
                adopted(group, member, protocols, turn);
            }
        });
        rebalance.startOrContinue(
                group, Trigger.other("no member uses the consumer protocol any more"), turn);
    }

    private static void adopted(
            ClassicGroup group,
            ClassicMember member,
            List<OfferedProtocol> protocols,
            Turn<GroupEntry> turn) {
        member.offer(protocols);
        MemberSessions.renew(group, member, turn);
    }

    /** Does nothing: the group leader detects new partitions, and rejoins. */
    public void onMetadata(MetadataImage before, Turn<GroupEntry> turn) {}

    /** Handles a join. The response is sent now, or when its generation starts. */
    public void join(Join join, Reply<JoinResult> reply, Turn<GroupEntry> turn) {
        Rejection rejection = validateGroupId(join.groupId());
        if (rejection == null) {
            rejection = joining.validate(join);
        }
        if (rejection == null) {
            rejection = validateGroupType(join);
        }
        if (rejection != null) {
            turn.reject(reply, rejection);
            return;
        }
        ClassicGroup group = find(join.groupId());
        if (group == null && !join.memberId().isEmpty()) {
            turn.reject(
                    reply, MemberValidation.unknown(join.groupId(), "member " + join.memberId()));
            return;
        }
        if (group == null) {
            group = create(join.groupId(), turn);
        }
        joining.handle(group, join, reply, turn);
    }

    private void sync(Sync sync, Reply<SyncResult> reply, Turn<GroupEntry> turn) {
        ClassicGroup group = find(sync.groupId());
        if (group != null) {
            syncing.handle(group, sync, reply, turn);
        } else {
            turn.reject(reply, noMember(sync.groupId(), sync.memberId()));
        }
    }

    private void heartbeat(
            Heartbeat beat, Reply<ClassicHeartbeatResult> reply, Turn<GroupEntry> turn) {
        ClassicGroup group = find(beat.groupId());
        if (group != null) {
            liveness.handle(group, beat, reply, turn);
        } else {
            turn.reject(reply, noMember(beat.groupId(), beat.memberId()));
        }
    }

    private void leave(Leave leave, Reply<List<LeaveResult>> reply, Turn<GroupEntry> turn) {
        Rejection rejection = validateGroupId(leave.groupId());
        ClassicGroup group = find(leave.groupId());
        if (rejection != null) {
            turn.reject(reply, rejection);
        } else if (group != null) {
            leaving.handle(group, leave, reply, turn);
        } else {
            turn.succeed(reply, LeaveGroupRules.ofUnknownGroup(leave));
        }
    }

    private void describe(Describe describe, Reply<GroupDescription> reply, Turn<GroupEntry> turn) {
        Group group = groups.find(describe.groupId());
        if (group == null) {
            turn.reject(
                    reply,
                    ErrorCode.GROUP_ID_NOT_FOUND,
                    "Group " + describe.groupId() + " not found.");
        } else if (group.membership() instanceof ClassicGroup classic) {
            turn.succeed(reply, ClassicGroupDescriber.of(classic));
        } else if (group.membership() == null) {
            turn.succeed(reply, ClassicGroupDescriber.OF_NO_MEMBERS);
        } else {
            turn.reject(
                    reply,
                    ErrorCode.GROUP_ID_NOT_FOUND,
                    "Group " + describe.groupId() + " is not a classic group.");
        }
    }

    private @Nullable ClassicGroup find(String groupId) {
        Group group = groups.find(groupId);
        return group != null && group.membership() instanceof ClassicGroup classic ? classic : null;
    }

    /** Replaces the log entries of an empty group of another protocol. */
    private ClassicGroup create(String groupId, Turn<GroupEntry> turn) {
        Group before = groups.find(groupId);
        GroupMembership other = before == null ? null : before.membership();
        if (other != null) {
            other.erase(turn);
        }
        var group = new ClassicGroup(groupId, turn.nowMs());
        groups.getOrCreate(groupId).membership(group);
        return group;
    }

    private @Nullable Rejection validateGroupType(Join join) {
        Group group = groups.find(join.groupId());
        GroupMembership membership = group == null ? null : group.membership();
        if (membership == null || membership instanceof ClassicGroup || !membership.hasMembers()) {
            return null;
        }
        return new Rejection(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                "group %s has members with group.protocol %s: set group.protocol=%s, or stop them first"
                        .formatted(
                                join.groupId(),
                                membership.type().wireName(),
                                membership.type().wireName()));
    }

    private static Rejection noMember(String groupId, String memberId) {
        Rejection rejection = validateGroupId(groupId);
        return rejection != null
                ? rejection
                : MemberValidation.unknown(groupId, "member " + memberId);
    }

    private static @Nullable Rejection validateGroupId(String groupId) {
        return groupId.isEmpty()
                ? new Rejection(ErrorCode.INVALID_GROUP_ID, "the group id is empty: set group.id")
                : null;
    }

    private void removeIfUnused(String groupId) {
        ClassicGroup group = find(groupId);
        if (group != null && group.isUnused()) {
            groups.getOrCreate(groupId).membership(null);
            groups.removeIfUnused(groupId);
        }
    }
}
