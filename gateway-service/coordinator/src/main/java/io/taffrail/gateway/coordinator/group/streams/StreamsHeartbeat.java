package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.Growth;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.MemberHeartbeat;
import io.taffrail.gateway.coordinator.group.streams.StreamsProfile.UserEndpoint;
import io.taffrail.gateway.coordinator.group.topology.TaskOffset;
import io.taffrail.gateway.coordinator.group.topology.TaskRole;
import io.taffrail.gateway.coordinator.group.topology.Topology;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member's heartbeat, with which it also joins and leaves. A null field is unchanged.
 *
 * @param topology present exactly when joining
 * @param endpointsEpoch of the endpoints that the member knows
 */
public record StreamsHeartbeat(
        String groupId,
        String memberId,
        int memberEpoch,
        @Nullable String instanceId,
        @Nullable String rackId,
        String clientId,
        String clientHost,
        int rebalanceTimeoutMs,
        @Nullable Topology topology,
        @Nullable PartitionSet owned,
        @Nullable String processId,
        @Nullable UserEndpoint endpoint,
        @Nullable Map<String, String> tags,
        @Nullable List<TaskOffset> offsets,
        @Nullable List<TaskOffset> endOffsets,
        int endpointsEpoch,
        boolean requestsShutdown)
        implements StreamsRequest<StreamsHeartbeatResult>, MemberHeartbeat {
    /** A lost response may have promoted the standbys that it reports. */
    @Override
    public boolean ownsOnly(PartitionSet assigned) {
        return owned != null
                && owned.minus(assigned)
                        .where((key, p) -> !assigned.contains(TaskRole.ACTIVE.key(key), p))
                        .isEmpty();
    }

    /**
     * Null for a member in steady operation. A group's first tasks can come long after its joins.
     */
    public @Nullable Growth growth(@Nullable GroupMembership group) {
        long taskBytes = group instanceof StreamsGroup ours ? ours.awaitedTaskBytes() : 0;
        int offsetCount = offsets == null ? 0 : offsets.size();
        int endCount = endOffsets == null ? 0 : endOffsets.size();
        boolean isSteady = taskBytes == 0 && tags == null && endpoint == null && rackId == null;
        if (isLeave() || (!isJoin() && isSteady)) {
            return null;
        }
        long elementCount = (long) offsetCount + endCount + (tags == null ? 0 : tags.size());
        long topologyBytes =
                topology == null || group instanceof StreamsGroup ? 0 : topology.heapBytes();
        return new Growth(
                group != null,
                taskBytes + topologyBytes + StreamsMember.ELEMENT_BYTES * elementCount);
    }
}
