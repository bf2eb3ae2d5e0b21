package io.taffrail.broker.api;

import io.taffrail.broker.link.LeaderSource;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.PeerRecords;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.records.EndedTransactions;
import io.taffrail.protocol.records.EndedTransactions.Aborted;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * The client for other brokers, used for replication and to fetch records that were lost locally.
 */
public final class WirePeers implements PeerRecords {

    private static final short VERSION = 17;
    private static final int BYTES_MAX = 1024 * 1024;
    private static final int WITHOUT_SESSION = -1;

    /** Allows the peer time to open its log. */
    private static final int WAIT_MS = 500;

    private static final int TIMEOUT_MS = 5_000;

    private final NodeClient client;
    private final SharedPool memory;
    private final int localId;
    private final LongSupplier localNodeEpoch;
    private final Supplier<MetadataImage> image;

    /**
     * @param localNodeEpoch the epoch of this broker's registration
     */
    public WirePeers(
            NodeClient client,
            int localId,
            LongSupplier localNodeEpoch,
            Supplier<MetadataImage> image,
            SharedPool memory) {
        this.memory = memory;
        this.client = client;
        this.localId = localId;
        this.localNodeEpoch = localNodeEpoch;
        this.image = image;
    }

    /**
     * Creates a source that replicates from that broker.
     *
     * @param loopIndex the index of the loop that uses it
     */
    public LeaderSource leaderSource(NodeImage leader, int loopIndex, boolean isCatchUp) {
        return new WireLeaderSource(
                client,
                address(leader),
                (isCatchUp ? LanePurpose.CATCH_UP : LanePurpose.REPLICATION).lane(loopIndex),
                localId,
                localNodeEpoch,
                memory);
    }

    private static NodeAddress address(NodeImage node) {
        var at = Objects.requireNonNull(node.endpoint(Listeners.KAFKA));
        return new NodeAddress(at.host(), at.port());
    }

    @Override
    public CompletableFuture<ByteBuffer> read(
            int brokerId, PartitionId id, int leaderEpoch, long offset) {
        return fetch(brokerId, id, leaderEpoch, offset, IsolationLevel.READ_UNCOMMITTED)
                .thenApply(WirePeers::bytesOf);
    }

    @Override
    public CompletableFuture<ByteBuffer> readCommitted(
            int brokerId, PartitionId id, int leaderEpoch, long offset) {
        return fetch(brokerId, id, leaderEpoch, offset, IsolationLevel.READ_COMMITTED)
                .thenApply(data ->
                        EndedTransactions.settle(
                                bytesOf(data),
                                data.abortedTransactions().stream()
                                        .map(each ->
                                                new Aborted(each.producerId(), each.firstOffset()))
                                        .toList()));
    }

    private CompletableFuture<PartitionData> fetch(
            int brokerId, PartitionId id, int leaderEpoch, long offset, IsolationLevel isolation) {
        NodeImage peer = image.get().node(brokerId);
        if (peer == null || !peer.isActive()) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("broker " + brokerId + " is unavailable"));
        }
        var requested =
                new FetchPartition()
                        .setPartition(id.partition())
                        .setCurrentLeaderEpoch(leaderEpoch)
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(BYTES_MAX);
        // Fetch as a consumer without a rack, so that the peer serves the request itself, leader or
        // not.
        var request =
                new FetchRequestData()
                        .setIsolationLevel(isolation.id())
                        .setMaxWaitMs(WAIT_MS)
                        .setMinBytes(1)
                        .setMaxBytes(BYTES_MAX)
                        .setSessionEpoch(WITHOUT_SESSION)
                        .setTopics(
                                List.of(
                                        new FetchTopic()
                                                .setTopicId(WireIds.wire(id.topicId()))
                                                .setPartitions(List.of(requested))));
        return client.during(Duty.serves(brokerId))
                .sendExactly(
                        address(peer),
                        LanePurpose.PEER_READ.lane(),
                        request,
                        VERSION,
                        TIMEOUT_MS,
                        FetchResponseData.class)
                .thenApply(response -> partitionOf(brokerId, offset, response));
    }

    private static ByteBuffer bytesOf(PartitionData data) {
        return ((MemoryRecords) data.records()).buffer();
    }

    private static PartitionData partitionOf(
            int brokerId, long offset, FetchResponseData response) {
        for (var topic : response.responses()) {
            for (var partition : topic.partitions()) {
                if (partition.errorCode() == Errors.NONE.code()
                        && partition.records() instanceof MemoryRecords) {
                    return partition;
                }
                if (partition.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()
                        && offset < partition.logStartOffset()) {
                    throw new Deleted(brokerId, partition.logStartOffset());
                }
                throw new IllegalStateException(
                        "broker %d returned %s"
                                .formatted(brokerId, Errors.forCode(partition.errorCode())));
            }
        }
        throw new IllegalStateException(
                "broker %d returned %s".formatted(brokerId, Errors.forCode(response.errorCode())));
    }
}
