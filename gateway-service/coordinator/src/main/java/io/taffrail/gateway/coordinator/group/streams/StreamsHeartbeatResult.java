package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.streams.StreamsProfile.UserEndpoint;
import io.taffrail.gateway.coordinator.group.topology.StreamsStatus;
import io.taffrail.gateway.coordinator.group.topology.TopologyPlan;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * @param heartbeatIntervalMs 0 for a member that left
 * @param tasks null if they are unchanged
 * @param endpoints null if the member knows those of this epoch
 * @param plan names the topics to create; null for a member that left
 */
public record StreamsHeartbeatResult(
        int memberEpoch,
        int heartbeatIntervalMs,
        @Nullable PartitionSet tasks,
        List<StreamsStatus> statuses,
        int endpointsEpoch,
        @Nullable List<Served> endpoints,
        @Nullable TopologyPlan plan) {
    /**
     * The heartbeat interval of a member whose tasks are about to become available. No member
     * processes them until it asks again.
     */
    public static final int WAITING_INTERVAL_MS = 500;

    /** The partitions whose state an instance can query, by topic. */
    public record Served(
            UserEndpoint endpoint,
            Map<String, List<Integer>> active,
            Map<String, List<Integer>> standby) {}
}
