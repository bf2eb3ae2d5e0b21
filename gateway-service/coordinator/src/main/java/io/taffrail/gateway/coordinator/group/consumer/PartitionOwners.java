package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * An index of each partition's owner, so that a lookup need not scan all members. A partition is
 * owned by the member that it is assigned to, or by one that has not acknowledged its revocation.
 */
public final class PartitionOwners {

    private final Map<UUID, Map<Integer, String>> partitionOwners = new HashMap<>();

    public boolean isFreeFor(String memberId, UUID topicId, int partition) {
        String holder = partitionOwners.getOrDefault(topicId, Map.of()).get(partition);
        return holder == null || holder.equals(memberId);
    }

    public void take(String memberId, PartitionSet partitions) {
        partitions.forEach((topicId, p) ->
                partitionOwners.computeIfAbsent(topicId, _ -> new HashMap<>()).put(p, memberId));
    }

    /**
     * Releases only the partitions that the member still owns, because another member's entry may
     * have come first.
     */
    public void release(String memberId, PartitionSet partitions) {
        partitions.forEach((topicId, p) -> {
            Map<Integer, String> of = partitionOwners.get(topicId);
            if (of != null && of.remove(p, memberId) && of.isEmpty()) {
                partitionOwners.remove(topicId);
            }
        });
    }
}
