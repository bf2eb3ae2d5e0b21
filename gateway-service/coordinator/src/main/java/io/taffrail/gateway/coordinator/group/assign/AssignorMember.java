package io.taffrail.gateway.coordinator.group.assign;

import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A member as an assignor sees it.
 *
 * @param instanceId its static instance id (KIP-345), or null
 * @param topics the existing topics that it subscribes to; members with the same subscription
 *     should share the set, which makes comparison cheap
 * @param assigned its previous target assignment
 */
public record AssignorMember(
        String memberId, @Nullable String instanceId, Set<UUID> topics, PartitionSet assigned) {}
