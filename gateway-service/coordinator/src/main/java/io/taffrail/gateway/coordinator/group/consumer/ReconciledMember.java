package io.taffrail.gateway.coordinator.group.consumer;

import org.jspecify.annotations.Nullable;

/** A member of a consumer or streams group, as the rules for epochs and commits see it. */
public interface ReconciledMember {
    String id();

    @Nullable String instanceId();

    CurrentAssignment assignment();

    default int epoch() {
        return assignment().epoch();
    }

    /** Whether it uses JoinGroup and SyncGroup instead of heartbeats with an epoch. */
    default boolean usesClassicProtocol() {
        return false;
    }

    /** Whether another member can join with its instance id. */
    default boolean isReplaceable() {
        return assignment().isAway();
    }
}
