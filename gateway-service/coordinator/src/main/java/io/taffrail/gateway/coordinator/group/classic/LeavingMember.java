package io.taffrail.gateway.coordinator.group.classic;

import org.jspecify.annotations.Nullable;

/**
 * A member to remove.
 *
 * @param memberId empty if an admin removes a static member by instance id alone
 * @param instanceId the instance id of a static member, or null
 * @param reason a human-readable reason (KIP-800), or null
 */
public record LeavingMember(
        String memberId, @Nullable String instanceId, @Nullable String reason) {}
