package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;

/**
 * A member's progress towards its target assignment.
 *
 * @param epoch the epoch that its heartbeats must have; {@link Heartbeat#LEAVE_STATIC} for a static
 *     member that has left temporarily
 * @param previousEpoch still accepted, in case the response with the new epoch was lost
 * @param assigned the partitions that it may read
 * @param pendingRevocation the partitions that it must revoke, and has not yet
 */
public record CurrentAssignment(
        int epoch,
        int previousEpoch,
        MemberState state,
        HeldPartitions assigned,
        HeldPartitions pendingRevocation) {

    /** For a member that has just joined. */
    public static final CurrentAssignment NEW =
            new CurrentAssignment(
                    Heartbeat.JOIN,
                    Heartbeat.JOIN,
                    MemberState.STABLE,
                    HeldPartitions.NONE,
                    HeldPartitions.NONE);

    public boolean isReconciledTo(int targetEpoch) {
        return state == MemberState.STABLE && epoch == targetEpoch;
    }

    /** All partitions that no other member may read yet. */
    public PartitionSet held() {
        return assigned.partitions().plus(pendingRevocation.partitions());
    }

    /** A static member keeps its partitions while it is away. */
    public CurrentAssignment away() {
        return new CurrentAssignment(
                Heartbeat.LEAVE_STATIC,
                previousEpoch,
                MemberState.STABLE,
                assigned,
                HeldPartitions.NONE);
    }

    public boolean isAway() {
        return epoch == Heartbeat.LEAVE_STATIC;
    }

    /** For the member that replaces this static member after it has left. */
    public CurrentAssignment inherited() {
        return new CurrentAssignment(
                Heartbeat.JOIN, Heartbeat.JOIN, MemberState.STABLE, assigned, HeldPartitions.NONE);
    }
}
