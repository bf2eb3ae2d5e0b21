package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.MemberChecks;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.MemberJoined;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry.TopologySet;
import io.taffrail.gateway.coordinator.group.topology.TaskRole;
import io.taffrail.gateway.coordinator.group.topology.Topology;
import io.taffrail.gateway.coordinator.group.topology.TopologyPlan;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Validates a heartbeat against its group, before any state changes. */
final class StreamsChecks {
    private StreamsChecks() {}

    static @Nullable Rejection validate(
            StreamsHeartbeat beat,
            @Nullable GroupMembership membership,
            StreamsSettings settings,
            Turn<GroupEntry> turn) {
        StreamsGroup group = membership instanceof StreamsGroup ours ? ours : null;
        StreamsMember member = group == null ? null : MemberChecks.find(group, beat);
        Rejection rejection =
                group == null
                        ? validateNewGroup(beat, membership)
                        : MemberChecks.validate(group, beat, member, settings.maxSize());
        if (rejection != null || beat.isLeave()) {
            return rejection;
        }
        rejection =
                group != null && group.hasTopology()
                        ? validateAgainst(group.plan(turn.image()), beat, member)
                        : validateFirstTopology(beat, turn);
        StreamsProfile profile = StreamsProfile.after(member, beat);
        boolean isWritten = beat.isJoin() || member == null || !member.profile().equals(profile);
        return rejection == null && isWritten
                ? turn.rejection(new MemberJoined(beat.groupId(), beat.memberId(), profile))
                : rejection;
    }

    static Rejection notFound(String groupId, @Nullable GroupMembership other) {
        return new Rejection(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "Group " + groupId + (other == null ? " not found." : " is not a streams group."));
    }

    private static @Nullable Rejection validateNewGroup(
            StreamsHeartbeat beat, @Nullable GroupMembership other) {
        if (!beat.isJoin()) {
            return notFound(beat.groupId(), other);
        }
        return other == null || !other.hasMembers()
                ? null
                : new Rejection(
                        ErrorCode.GROUP_ID_NOT_FOUND,
                        "group %s has members with group.protocol=%s: stop them, and wait until the group is empty"
                                .formatted(beat.groupId(), other.type().wireName()));
    }

    private static @Nullable Rejection validateFirstTopology(
            StreamsHeartbeat beat, Turn<GroupEntry> turn) {
        Topology topology = beat.topology();
        if (topology == null) {
            return new Rejection(
                    ErrorCode.FENCED_MEMBER_EPOCH,
                    "group " + beat.groupId() + " has no topology: join again");
        }
        Rejection tooLarge = turn.rejection(new TopologySet(beat.groupId(), topology));
        return tooLarge == null
                ? TopologyPlan.of(topology, turn.image()).rejection()
                : new Rejection(
                        ErrorCode.STREAMS_INVALID_TOPOLOGY,
                        "the topology is too large: " + tooLarge.message());
    }

    private static @Nullable Rejection validateAgainst(
            TopologyPlan plan, StreamsHeartbeat beat, @Nullable StreamsMember member) {
        Topology sent = beat.topology();
        if (sent != null
                && sent.epoch() >= plan.topology().epoch()
                && !sent.equals(plan.topology())) {
            return new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "the topology differs from that of group %s, which cannot be updated: stop all instances, and either delete the group with its offsets or run the application once with group.protocol=classic"
                            .formatted(beat.groupId()));
        }
        if (member == null || beat.owned() == null || plan.problem() != null) {
            return null;
        }
        // A member keeps the tasks of a topic that was recreated with fewer partitions until it has
        // revoked them.
        PartitionSet held = member.assignment().held();
        PartitionSet unknown =
                beat.owned()
                        .where((key, p) ->
                                !plan.hasTask(key, p) && !TaskRole.hasCopy(held, key, p));
        if (unknown.isEmpty()) {
            return null;
        }
        UUID first = unknown.topics().iterator().next();
        return new Rejection(
                ErrorCode.INVALID_REQUEST,
                "the topology has no task %s_%d: report only assigned tasks"
                        .formatted(
                                TaskRole.subtopologyOf(first),
                                unknown.partitions(first).getFirst()));
    }
}
