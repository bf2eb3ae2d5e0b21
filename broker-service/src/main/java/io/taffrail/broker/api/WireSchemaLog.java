package io.taffrail.broker.api;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.PeerRecords;
import io.taffrail.broker.schema.SchemaLog;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the schema registry's topic: from the local log if this broker is the leader, otherwise
 * from the leader.
 */
public final class WireSchemaLog implements SchemaLog {

    private static final long TIMEOUT_MS = 2_000;
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final int NO_REPLICA = -1;
    private static final int BYTES_MAX = 1 << 20;

    private final int localId;
    private final NodeClient client;
    private final PeerRecords peers;
    private final Supplier<MetadataImage> image;
    private final Function<UUID, @Nullable Partition> own;

    /**
     * @param own returns the local replica of the topic with that ID, or null
     */
    public WireSchemaLog(
            int localId,
            NodeClient client,
            PeerRecords peers,
            Supplier<MetadataImage> image,
            Function<UUID, @Nullable Partition> own) {
        this.localId = localId;
        this.client = client;
        this.peers = peers;
        this.image = image;
        this.own = own;
    }

    @Override
    public CompletableFuture<Optional<Bounds>> bounds() {
        MetadataImage now = image.get();
        TopicImage topic = now.topic(TOPIC);
        if (topic == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        PartitionImage partition = topic.partitions().getFirst();
        NodeImage leader = now.node(partition.leader());
        if (leader == null) {
            return failed(TOPIC + " has no leader");
        }
        CompletableFuture<Bounds> found =
                leader.id() == localId
                        ? ownBounds(topic.id(), partition)
                        : boundsAt(leader, topic.id(), partition);
        return found.thenApply(Optional::of);
    }

    private CompletableFuture<Bounds> ownBounds(UUID topicId, PartitionImage partition) {
        Partition here = own.apply(topicId);
        return here == null
                ? failed(TOPIC + " is not on this broker yet")
                : here.open().thenApply(view -> boundsOf(view, topicId, partition));
    }

    private Bounds boundsOf(PartitionView view, UUID topicId, PartitionImage partition) {
        Errors leaderError = PartitionRead.checkLeader(view, partition.leaderEpoch());
        if (leaderError != Errors.NONE || !view.isHighWatermarkCurrent()) {
            throw new IllegalStateException("this broker is becoming the leader of " + TOPIC);
        }
        return new Bounds(
                topicId,
                localId,
                partition.leaderEpoch(),
                view.log().logStartOffset(),
                view.highWatermark());
    }

    private CompletableFuture<Bounds> boundsAt(
            NodeImage leader, UUID topicId, PartitionImage partition) {
        int epoch = partition.leaderEpoch();
        return offset(leader, topicId, epoch, EARLIEST)
                .thenCombine(
                        offset(leader, topicId, epoch, LATEST),
                        (start, end) -> new Bounds(topicId, leader.id(), epoch, start, end));
    }

    private CompletableFuture<Long> offset(
            NodeImage leader, UUID topicId, int leaderEpoch, long which) {
        Endpoint at = leader.endpoint(Listeners.KAFKA);
        if (at == null) {
            return failed("broker " + leader.id() + " has no listener");
        }
        var requested =
                new ListOffsetsPartition()
                        .setPartitionIndex(0)
                        .setCurrentLeaderEpoch(leaderEpoch)
                        .setTimestamp(which);
        var request =
                new ListOffsetsRequestData()
                        .setReplicaId(NO_REPLICA)
                        .setTopics(
                                List.of(
                                        new ListOffsetsTopic()
                                                .setName(TOPIC)
                                                .setPartitions(List.of(requested))));
        return client.during(Duty.leads(leader.id(), topicId, 0))
                .send(
                        new NodeAddress(at.host(), at.port()),
                        LanePurpose.SCHEMA_LOG.lane(),
                        request,
                        TIMEOUT_MS,
                        ListOffsetsResponseData.class)
                .thenApply(response -> offsetIn(leader, response));
    }

    private static long offsetIn(NodeImage leader, ListOffsetsResponseData response) {
        var result = response.topics().getFirst().partitions().getFirst();
        if (result.errorCode() != Errors.NONE.code()) {
            throw new IllegalStateException(
                    "broker %d returned %s"
                            .formatted(leader.id(), Errors.forCode(result.errorCode())));
        }
        return result.offset();
    }

    @Override
    public CompletableFuture<ByteBuffer> read(Bounds within, long offset) {
        if (within.leaderId() != localId) {
            var id = new PartitionId(TOPIC, within.topicId(), 0);
            return peers.read(within.leaderId(), id, within.leaderEpoch(), offset);
        }
        try {
            return CompletableFuture.completedFuture(readOwn(within.topicId(), offset));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private ByteBuffer readOwn(UUID topicId, long offset) throws IOException {
        Partition here = own.apply(topicId);
        PartitionView view = here == null ? null : here.view();
        if (here == null || view == null) {
            throw new IOException(TOPIC + " is no longer on this broker");
        }
        try {
            if (view.log().readRecords(offset, BYTES_MAX, view.highWatermark(), true)
                    instanceof LogSlice slice) {
                ReadableFile file = slice.file();
                if (file != null) {
                    ByteBuffer batches = ByteBuffer.allocate(slice.sizeInBytes());
                    file.read(batches, slice.position());
                    return batches.flip();
                }
            }
            throw new IOException("offset " + offset + " of " + TOPIC + " is not on this broker");
        } catch (DamagedLogException e) {
            here.onUnreadable(e);
            throw e;
        }
    }

    private static <T> CompletableFuture<T> failed(String why) {
        return CompletableFuture.failedFuture(new IllegalStateException(why));
    }
}
