package io.taffrail.broker.api;

import io.taffrail.broker.link.LeaderSource;
import io.taffrail.broker.partition.LeaderResponse;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.replication.Divergence.EpochEnd;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.client.Lane;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.errors.ErrorTable;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Fetches from a leader as a follower: in a session, so that unchanged partitions are not resent
 * (KIP-227), and with the last fetched epoch, so that the leader can detect divergence (KIP-595).
 */
public final class WireLeaderSource implements LeaderSource {

    private static final short VERSION = 17;
    private static final int RESPONSE_BYTES_MAX = 10 * 1024 * 1024;
    private static final int PARTITION_BYTES_MAX = 1024 * 1024;

    /** The loop appends a response at once, and its other partitions wait meanwhile. */
    private static final int CATCH_UP_BYTES_MAX = 2 * PARTITION_BYTES_MAX;

    /** Short, because a partition newly assigned to this leader must wait for the current fetch. */
    private static final int WAIT_MS = 100;

    private static final int TIMEOUT_MS = 10_000;

    private static final int FREE_MEMORY_DIVISOR = 3;

    private final NodeClient client;
    private final NodeAddress leader;
    private final SharedPool memory;
    private final Lane lane;
    private final int localId;
    private final LongSupplier localNodeEpoch;
    private final FollowerSession session = new FollowerSession();
    private long sessionNodeEpoch = -1;
    private boolean isUrgent;

    /**
     * @param lane the connection to the leader, reserved for this source because a request that
     *     waits at the leader blocks those behind it
     */
    public WireLeaderSource(
            NodeClient client,
            NodeAddress leader,
            Lane lane,
            int localId,
            LongSupplier localNodeEpoch,
            SharedPool memory) {
        this.memory = memory;
        this.client = client;
        this.leader = leader;
        this.lane = lane;
        this.localId = localId;
        this.localNodeEpoch = localNodeEpoch;
    }

    @Override
    public CompletableFuture<Map<PartitionId, LeaderResponse>> fetch(Round round) {
        long nodeEpoch = localNodeEpoch.getAsLong();
        if (nodeEpoch != sessionNodeEpoch) {
            // Leaders associate fetch positions with the node epoch they were sent in, so resend
            // all of them.
            session.reset();
            sessionNodeEpoch = nodeEpoch;
        }
        // The more fetches are in flight, the smaller the next one is. Replication never waits.
        int bytesMax =
                Math.clamp(
                        memory.freeBytes() / FREE_MEMORY_DIVISOR,
                        PARTITION_BYTES_MAX,
                        lane.purpose() == LanePurpose.CATCH_UP && !isUrgent
                                ? CATCH_UP_BYTES_MAX
                                : RESPONSE_BYTES_MAX);
        FetchRequestData request = request(round).setMaxBytes(bytesMax);
        memory.add(bytesMax);
        return client.sendExactly(
                        leader, lane, request, VERSION, TIMEOUT_MS, FetchResponseData.class)
                .handle((response, failure) -> {
                    memory.release(bytesMax);
                    if (response == null) {
                        session.reset();
                        throw new IllegalStateException(failure.getMessage(), failure);
                    }
                    return read(response);
                });
    }

    @Override
    public void setUrgent(boolean isLosing) {
        isUrgent = isLosing;
    }

    private FetchRequestData request(Round round) {
        var request =
                new FetchRequestData()
                        .setReplicaState(
                                new FetchRequestData.ReplicaState()
                                        .setReplicaId(localId)
                                        .setReplicaEpoch(sessionNodeEpoch))
                        .setMaxWaitMs(WAIT_MS)
                        .setMinBytes(1);
        session.fill(request, round, PARTITION_BYTES_MAX);
        return request;
    }

    private Map<PartitionId, LeaderResponse> read(FetchResponseData response) {
        Map<PartitionId, LeaderResponse> responses = new HashMap<>();
        if (!session.accept(response)) {
            // The session has ended; the next request starts a new one.
            return responses;
        }
        for (var topic : response.responses()) {
            for (var partition : topic.partitions()) {
                PartitionId id = session.requested(topic.topicId(), partition.partitionIndex());
                if (id != null) {
                    responses.put(id, toResponse(partition));
                }
            }
        }
        return responses;
    }

    private static LeaderResponse toResponse(FetchResponseData.PartitionData partition) {
        if (partition.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()
                && partition.logStartOffset() >= 0) {
            return new LeaderResponse.OutOfRange(partition.logStartOffset());
        }
        if (partition.errorCode() != Errors.NONE.code()) {
            ErrorCode reason = ErrorTable.rejection(partition.errorCode());
            return new LeaderResponse.Rejected(
                    new Rejection(
                            reason == null ? ErrorCode.UNKNOWN_SERVER_ERROR : reason,
                            "the leader returned " + Errors.forCode(partition.errorCode())));
        }
        if (FetchResponse.isDivergingEpoch(partition)) {
            var end = partition.divergingEpoch();
            return new LeaderResponse.Diverges(new EpochEnd(end.epoch(), end.endOffset()));
        }
        ByteBuffer batches =
                partition.records() instanceof MemoryRecords records
                        ? records.buffer()
                        : ByteBuffer.allocate(0);
        return new LeaderResponse.Records(
                batches, partition.highWatermark(), partition.logStartOffset());
    }
}
