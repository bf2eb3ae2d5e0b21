package io.taffrail.broker.api;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.ReplicaRead;
import io.taffrail.protocol.wire.BatchLimit;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;

/**
 * The sender of a fetch, which determines the visible records. A consumer sees records below the
 * high watermark, on the leader or a follower (KIP-392); a follower sees all records, on the leader
 * only.
 *
 * @param replicaId the follower's ID, or negative for a consumer
 * @param nodeEpoch the epoch of the follower's registration, or -1
 * @param mayReadFollowers whether the client supports fetching from followers
 * @param rack the consumer's rack, or empty
 * @param needsClosingMarker see {@link ClosingMarker}. A node does not, because a repair stores
 *     what it reads
 * @param batchLimit applies to a first batch that exceeds the requested bytes
 */
record Reader(
        int replicaId,
        long nodeEpoch,
        boolean isReadCommitted,
        boolean mayReadFollowers,
        String rack,
        boolean needsClosingMarker,
        BatchLimit batchLimit) {

    private static final byte READ_COMMITTED = 1;
    private static final int REPLICA_STATE_FROM = 15;
    private static final int FOLLOWER_READS_FROM = 11;

    /** Some clients with earlier versions return markers to the application as records. */
    private static final int CLOSING_MARKER_FROM = 11;

    static Reader of(FetchRequestData request, short version, boolean isFromNode) {
        boolean hasState = version >= REPLICA_STATE_FROM;
        int replicaId = hasState ? request.replicaState().replicaId() : request.replicaId();
        boolean mayReadFollowers = replicaId < 0 && version >= FOLLOWER_READS_FROM;
        return new Reader(
                replicaId,
                hasState ? request.replicaState().replicaEpoch() : -1,
                request.isolationLevel() == READ_COMMITTED,
                mayReadFollowers,
                mayReadFollowers ? request.rackId() : "",
                replicaId < 0 && !isFromNode && version >= CLOSING_MARKER_FROM,
                BatchLimit.of(request));
    }

    boolean isReplica() {
        return replicaId >= 0;
    }

    /** This follower's read request for one partition. */
    ReplicaRead replicaRead(FetchPartition requested) {
        return new ReplicaRead(
                replicaId,
                nodeEpoch,
                requested.currentLeaderEpoch(),
                requested.lastFetchedEpoch(),
                requested.fetchOffset(),
                requested.logStartOffset());
    }

    /** The first offset that is not visible to this consumer. */
    long maxOffset(PartitionView view) {
        return isReadCommitted ? view.lastStableOffset() : view.highWatermark();
    }
}
