package io.taffrail.gateway.coordinator.group.assign;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The input of an assignor.
 *
 * @param members without duplicates; their order breaks ties
 * @param partitionCounts the partition count of every topic with a subscriber
 */
public record AssignmentInput(List<AssignorMember> members, Map<UUID, Integer> partitionCounts) {

    /** Whether all members subscribe to the same topics. */
    boolean isHomogeneous() {
        if (members.isEmpty()) {
            return true;
        }
        Set<UUID> first = members.getFirst().topics();
        return members.stream().allMatch(m -> m.topics() == first || m.topics().equals(first));
    }

    boolean exists(UUID topicId, int partition) {
        return partition < partitionCounts.getOrDefault(topicId, 0);
    }
}
