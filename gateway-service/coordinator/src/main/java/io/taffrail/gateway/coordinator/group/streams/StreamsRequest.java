package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.group.GroupRequest;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.topology.TopologyPlan;
import java.util.List;
import java.util.Map;

/**
 * A request about a streams group.
 *
 * @param <R> the response type
 */
public sealed interface StreamsRequest<R> extends GroupRequest<R>
        permits StreamsHeartbeat, StreamsRequest.Describe {
    record Describe(String groupId) implements StreamsRequest<Description> {}

    /**
     * @param targets by member id; a member without tasks can be missing
     */
    record Description(
            String state,
            int epoch,
            int targetEpoch,
            TopologyPlan plan,
            List<StreamsMember> members,
            Map<String, PartitionSet> targets) {}
}
