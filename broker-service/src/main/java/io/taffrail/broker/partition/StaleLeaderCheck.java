package io.taffrail.broker.partition;

import io.taffrail.broker.partition.ReplicaRole.Leader;
import io.taffrail.broker.replication.LeaderState;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Loop;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a leader must reject clients although it knows of no new leader, because the
 * broker was paused or is isolated. This changes neither the log nor the epoch, and followers are
 * still served. Confined to the partition's loop.
 */
final class StaleLeaderCheck {

    private final PartitionId id;
    private final PartitionPorts ports;
    private final Loop loop;
    private boolean isIsolated;

    StaleLeaderCheck(PartitionId id, PartitionPorts ports, Loop loop) {
        this.id = id;
        this.ports = ports;
        this.loop = loop;
    }

    /** Whether the last check found the leader isolated. */
    boolean isIsolated() {
        return isIsolated;
    }

    /**
     * Checks the last contacts with other nodes.
     *
     * @return whether the result has changed
     */
    boolean check(ReplicaRole role) {
        boolean before = isIsolated;
        isIsolated = role instanceof Leader leader && isIsolated(leader.state());
        return isIsolated != before;
    }

    private boolean isIsolated(LeaderState state) {
        return ports.contacts().isLikelyDeposed(ports.localId(), state.isr());
    }

    /**
     * The error that makes clients refresh their metadata and retry; null if the leader may serve.
     */
    @Nullable Rejection rejection() {
        if (!ports.pauseDetector().isTrusted(loop)) {
            return PauseDetector.rejection(id);
        }
        return isIsolated
                ? new Rejection(
                        ErrorCode.NOT_LEADER_OR_FOLLOWER,
                        "this broker has lost contact with the controllers and the in-sync followers of "
                                + id
                                + ": the leader has probably changed, so refresh metadata from another broker")
                : null;
    }
}
