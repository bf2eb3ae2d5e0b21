package io.taffrail.broker.partition;

import io.taffrail.broker.replication.LeaderState;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;

/** This broker's role for a partition in one leader epoch. */
sealed interface ReplicaRole {

    /** The log has not been opened, so no role has been assumed. */
    record Unopened() implements ReplicaRole {}

    /** Accepts appends and determines the high watermark. */
    record Leader(LeaderState state) implements ReplicaRole {}

    /** Another broker is the leader, or there is none. */
    record Follower(int leaderId, int leaderEpoch) implements ReplicaRole {}

    /** The partition is unavailable for the given reason. */
    record Offline(Rejection reason) implements ReplicaRole {}

    /** The error for clients that wrongly treat this broker as the leader. */
    default Rejection notLeading(PartitionId id, PartitionImage assigned) {
        return this instanceof Offline offline
                ? offline.reason()
                : new Rejection(
                        ErrorCode.NOT_LEADER_OR_FOLLOWER,
                        assigned.hasLeader()
                                ? "broker " + assigned.leader() + " is the leader of " + id
                                : id + " currently has no leader");
    }

    /**
     * The role that the controller's assignment gives a broker with an open log.
     *
     * @param highWatermark the last known high watermark
     */
    static ReplicaRole of(
            PartitionPorts ports,
            PartitionImage assigned,
            PartitionLog log,
            long highWatermark,
            int minInSyncReplicas) {
        if (assigned.leader() != ports.localId()) {
            return new Follower(assigned.leader(), assigned.leaderEpoch());
        }
        log.beginEpoch(assigned.leaderEpoch());
        var state =
                new LeaderState(
                        ports.localId(),
                        assigned,
                        log.view().endOffset(),
                        highWatermark,
                        minInSyncReplicas,
                        ports.replicaLagMaxMs(),
                        ports.isActive(),
                        ports.stopwatchMs());
        state.onLocalDurable(log.durableOffset(), ports.stopwatchMs());
        return new Leader(state);
    }
}
