package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import org.jspecify.annotations.Nullable;

/** What the heartbeats of consumer and streams groups have in common. */
public interface MemberHeartbeat {
    int JOIN = 0;
    int LEAVE = -1;

    /** A static member leaves temporarily, and keeps its assignment for its return. */
    int LEAVE_STATIC = -2;

    int UNCHANGED_MS = -1;

    String groupId();

    String memberId();

    int memberEpoch();

    @Nullable String instanceId();

    /** Null if it is unchanged since the member's last heartbeat. */
    @Nullable PartitionSet owned();

    default boolean isJoin() {
        return memberEpoch() == JOIN;
    }

    default boolean isLeave() {
        return memberEpoch() == LEAVE || memberEpoch() == LEAVE_STATIC;
    }

    /** Whether it reports what it owns, and that is part of this assignment. */
    default boolean ownsOnly(PartitionSet assigned) {
        PartitionSet owned = owned();
        return owned != null && assigned.containsAll(owned);
    }
}
