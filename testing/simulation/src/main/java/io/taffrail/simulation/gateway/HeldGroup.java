package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.PartitionId;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.simulation.transaction.SimCoordinator;
import java.util.List;

/** A consumer group that commits in one partition of a {@link HoldSimulation}. */
final class HeldGroup {

    private final SimDeployment cluster;
    private final String group;
    private final PartitionId id;
    private long sentOffset;
    private long confirmedOffset = -1;

    HeldGroup(SimDeployment cluster, String group, PartitionId id) {
        this.cluster = cluster;
        this.group = group;
        this.id = id;
    }

    /** A commit can take effect although it has failed. */
    long firstHeld() {
        return sentOffset;
    }

    /** Sends the commit, and returns whether an earlier attempt has succeeded. */
    boolean commit(long offset) {
        if (confirmedOffset == offset) {
            return true;
        }
        sentOffset = Math.max(sentOffset, offset);
        var position =
                new OffsetRequest.Offset(
                        new TopicPartition(id.topic(), id.partition()),
                        id.topicId(),
                        offset,
                        -1,
                        null);
        var commit =
                new OffsetRequest.Commit(
                        group, "", null, -1, -1, ErrorCode.GROUP_ID_NOT_FOUND, List.of(position));
        for (SimCoordinator node : cluster.coordinators.all()) {
            var _ =
                    node.incarnation()
                            .groups()
                            .route(commit)
                            .thenAccept(result ->
                                    result.accept(_ -> confirmedOffset = offset, _ -> {}));
        }
        return false;
    }

    /** Call when no commit is in flight, and no record after the confirmed offset has expired. */
    void onRewound() {
        sentOffset = confirmedOffset;
    }
}
