package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import org.jspecify.annotations.Nullable;

/**
 * @param heartbeatIntervalMs when the next heartbeat is due; 0 for a member that left
 * @param assignment the member's assignment, or null if it is unchanged
 */
public record ConsumerHeartbeatResult(
        String memberId,
        int memberEpoch,
        int heartbeatIntervalMs,
        @Nullable PartitionSet assignment) {}
