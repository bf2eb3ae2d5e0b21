package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.streams.StreamsHeartbeatResult.Served;
import io.taffrail.gateway.coordinator.group.streams.StreamsProfile.UserEndpoint;
import io.taffrail.gateway.coordinator.group.topology.TaskRole;
import io.taffrail.gateway.coordinator.group.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Which instance serves which partitions, for interactive queries.
 *
 * @param epoch random, because members only compare it for equality, and a new coordinator must not
 *     repeat the epochs of the previous one
 */
record QueryEndpoints(int epoch, List<Served> served) {
    static QueryEndpoints of(
            Collection<StreamsMember> members, Topology topology, Turn<GroupEntry> turn) {
        Map<UserEndpoint, PartitionSet> byEndpoint = new LinkedHashMap<>();
        for (StreamsMember member : members) {
            UserEndpoint endpoint = member.profile().endpoint();
            if (endpoint != null) {
                byEndpoint.merge(endpoint, member.tasks(), PartitionSet::plus);
            }
        }
        List<Served> served = new ArrayList<>();
        byEndpoint.forEach((endpoint, tasks) ->
                served.add(
                        new Served(
                                endpoint,
                                topology.partitions(tasks, TaskRole.ACTIVE, turn.image()),
                                topology.partitions(tasks, TaskRole.STANDBY, turn.image()))));
        int epoch =
                served.isEmpty()
                        ? 0
                        : 1 + Math.floorMod(turn.newId().hashCode(), Integer.MAX_VALUE);
        return new QueryEndpoints(epoch, List.copyOf(served));
    }
}
