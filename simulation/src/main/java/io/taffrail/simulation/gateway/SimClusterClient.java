package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.RecordsDeleted;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Begin;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.End;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.Committer;
import io.taffrail.gateway.link.GroupCalls;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.PartitionWriter;
import io.taffrail.gateway.link.PartitionWriter.Produced;
import io.taffrail.gateway.link.ProduceAcks;
import io.taffrail.gateway.link.Read;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.link.Transactions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.api.TransactionPartitions.Claim;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.CommittedBatches;
import io.taffrail.protocol.records.CommittedBatches.Aborted;
import io.taffrail.simulation.cluster.SimLink;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.transaction.SimCalls;
import io.taffrail.simulation.transaction.SimCoordinators;
import io.taffrail.simulation.transaction.SimLeaders;
import io.taffrail.simulation.transaction.SimTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The requests of a gateway to brokers and coordinators, over the simulated network. */
final class SimClusterClient implements PartitionWriter, PartitionReader, Transactions {

    /** A long poll is simulated as a short wait followed by a fetch. */
    private static final long POLL_NS = 20_000_000;

    private final SimWorld world;
    private final SimCoordinators gateways;
    private final SimCalls calls;
    private final SimLeaders leaders;
    private final SimLink link;
    private final Supplier<MetadataImage> image;
    private final Map<String, Long> endDelaysNs = new HashMap<>();
    private long nextEndDelayNs;
    private long nextOffsetsDelayNs;

    SimClusterClient(SimWorld world, SimCoordinators gateways, SimCalls calls, SimLink link) {
        this.link = link;
        this.image = link::image;
        this.world = world;
        this.gateways = gateways;
        this.calls = calls;
        this.leaders = new SimLeaders(world, calls, image);
    }

    @Override
    public CompletableFuture<Boolean> refreshLeaders() {
        return link.refresh();
    }

    @Override
    public CompletableFuture<CallResult<Produced>> produce(
            TopicPartition partition, ByteBuffer batch, ProduceAcks acks, int timeoutMs) {
        return leaders.append(partition, batch, AppendOrigin.CLIENT, null);
    }

    @Override
    public CompletableFuture<CallResult<Produced>> produce(
            String id, TopicPartition partition, ByteBuffer batch, int timeoutMs) {
        var header = new BatchHeader().wrap(batch, batch.position());
        var claim =
                new Claim(
                        id,
                        header.producerId(),
                        header.producerEpoch(),
                        partition.topic(),
                        partition.partition(),
                        true);
        return leaders.append(
                partition,
                batch,
                AppendOrigin.CLIENT,
                broker -> new SimTransaction(world, gateways, broker, claim));
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> begin(String id, int timeoutMs) {
        return gateways.call(
                calls,
                CoordinatorPartitioner.partitionOfTransaction(id, image.get()),
                (gateway, respond) ->
                        gateway.ids()
                                .submit(free -> new Begin(id, timeoutMs, null, free))
                                .thenAccept(respond));
    }

    /**
     * Delays the request that ends the next transaction with offsets, so that the offsets stay
     * pending.
     */
    void delayNextEnd(long delayNs) {
        nextEndDelayNs = delayNs;
    }

    /**
     * Delays the next transactional offset commit, so that its member may have left the group by
     * then.
     */
    void delayNextOffsets(long delayNs) {
        nextOffsetsDelayNs = delayNs;
    }

    private CompletableFuture<Void> after(long delayNs) {
        var due = new CompletableFuture<Void>();
        calls.process().after(delayNs, () -> due.complete(null));
        return due;
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> end(
            String id, ProducerIdentity producer, boolean isCommitted) {
        Long delayNs = endDelaysNs.remove(id);
        if (delayNs != null) {
            return after(delayNs).thenCompose(_ -> end(id, producer, isCommitted));
        }
        return gateways.call(
                calls,
                CoordinatorPartitioner.partitionOfTransaction(id, image.get()),
                (gateway, respond) ->
                        gateway.ids()
                                .submit(free ->
                                        new End(id, producer, isCommitted, true, true, free))
                                .thenAccept(respond));
    }

    @Override
    public CompletableFuture<CallResult<GroupCalls.Committed>> commitOffsets(
            String id, ProducerIdentity producer, String group, Map<TopicPartition, Long> offsets) {
        return commitOffsets(id, producer, Committer.outside(group), offsets);
    }

    @Override
    public CompletableFuture<CallResult<GroupCalls.Committed>> commitOffsets(
            String id, ProducerIdentity producer, Committer by, Map<TopicPartition, Long> offsets) {
        if (nextOffsetsDelayNs > 0) {
            CompletableFuture<Void> due = after(nextOffsetsDelayNs);
            nextOffsetsDelayNs = 0;
            return due.thenCompose(_ -> commitOffsets(id, producer, by, offsets));
        }
        if (nextEndDelayNs > 0) {
            endDelaysNs.put(id, nextEndDelayNs);
            nextEndDelayNs = 0;
        }
        var claim =
                new Claim(
                        id,
                        producer.id(),
                        producer.epoch(),
                        CoordinatedTopics.CONSUMER_OFFSETS,
                        0,
                        true);
        return gateways.call(
                calls,
                CoordinatorPartitioner.partitionOf(by.group(), image.get()),
                (gateway, respond) -> {
                    // The request names its topics, and the coordinator looks up their ids.
                    var commit =
                            SimMemberCalls.request(by, offsets, Map.of(), gateway.link().image());
                    gateway.commits()
                            .commit(commit, claim)
                            .thenApply(SimMemberCalls::committed)
                            .thenAccept(respond);
                });
    }

    @Override
    public CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition, long offset, int maxBytes, int maxWaitMs) {
        return fetch(partition, offset, maxBytes, maxWaitMs, Isolation.UNCOMMITTED);
    }

    @Override
    public CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition,
            long offset,
            int maxBytes,
            int maxWaitMs,
            Isolation isolation) {
        int epoch = leaders.epochOf(partition);
        TopicImage topic = image.get().topic(partition.topic());
        if (topic == null) {
            ErrorCode reason =
                    image.get().clusterId().isEmpty()
                            ? ErrorCode.LEADER_NOT_AVAILABLE
                            : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
            return CompletableFuture.completedFuture(CallResult.failure(reason, "no such topic"));
        }
        return leaders.<Fetched>toLeader(
                        partition,
                        (broker, found, respond) ->
                                broker.process()
                                        .after(
                                                maxWaitMs > 0 ? POLL_NS : 0,
                                                () -> {
                                                    if (!found.id().topicId().equals(topic.id())) {
                                                        respond.accept(
                                                                CallResult.failure(
                                                                        ErrorCode.UNKNOWN_TOPIC_ID,
                                                                        "another topic"));
                                                    } else if (found.view() == null) {
                                                        found.open();
                                                        respond.accept(endUnknown());
                                                    } else {
                                                        respond.accept(
                                                                SimLeaders.readInEpoch(
                                                                        found,
                                                                        epoch,
                                                                        view ->
                                                                                read(
                                                                                        view,
                                                                                        offset,
                                                                                        maxBytes,
                                                                                        isolation)));
                                                    }
                                                }))
                .thenApply(response -> Read.ofLeader(response, topic.id(), image.get()));
    }

    /** Completes with whether the leader has confirmed the deletion. */
    CompletableFuture<CallResult<Boolean>> purge(
            TopicPartition partition, UUID topicId, long beforeOffset) {
        return leaders.toLeader(
                partition,
                (_, found, respond) -> {
                    if (found.id().topicId().equals(topicId)) {
                        found.deleteRecordsBefore(beforeOffset)
                                .thenAccept(result ->
                                        respond.accept(
                                                CallResult.of(
                                                        result instanceof RecordsDeleted.Done)));
                    }
                });
    }

    private static CallResult<Fetched> endUnknown() {
        return CallResult.of(new Fetched(ByteBuffer.allocate(0), -1, -1));
    }

    private static CallResult<Fetched> read(
            PartitionView view, long offset, int maxBytes, Isolation isolation) {
        long end = end(view, isolation);
        try {
            if (!(view.log().readRecords(offset, maxBytes, end, true) instanceof LogSlice slice)) {
                return CallResult.failure(ErrorCode.OFFSET_OUT_OF_RANGE, "offset " + offset);
            }
            ByteBuffer batches = ByteBuffer.allocate(slice.sizeInBytes());
            if (slice.file() != null) {
                slice.file().read(batches, slice.position());
            } else if (!view.isSettled()) {
                return endUnknown();
            }
            List<Aborted> aborted =
                    isolation == Isolation.UNCOMMITTED
                            ? List.of()
                            : view.log().abortedIn(slice, end).stream()
                                    .map(each -> new Aborted(each.producerId(), each.firstOffset()))
                                    .toList();
            return CallResult.of(
                    new Fetched(
                            CommittedBatches.of(batches.flip(), aborted),
                            view.highWatermark(),
                            view.log().logStartOffset(),
                            end));
        } catch (IOException e) {
            return CallResult.failure(ErrorCode.KAFKA_STORAGE_ERROR, e.toString());
        }
    }

    private static long end(PartitionView view, Isolation isolation) {
        return isolation == Isolation.COMMITTED ? view.lastStableOffset() : view.highWatermark();
    }

    @Override
    public CompletableFuture<CallResult<Long>> offset(TopicPartition partition, long timestampMs) {
        return offset(partition, timestampMs, Isolation.UNCOMMITTED);
    }

    /** A run is far shorter than any retention, so every requested timestamp precedes the log. */
    @Override
    public CompletableFuture<CallResult<Long>> offset(
            TopicPartition partition, long timestampMs, Isolation isolation) {
        if (timestampMs != LATEST) {
            return leaders.offset(partition, EARLIEST);
        }
        int epoch = leaders.epochOf(partition);
        return leaders.toLeader(
                partition,
                (_, found, respond) ->
                        respond.accept(
                                SimLeaders.readInEpoch(
                                        found,
                                        epoch,
                                        view ->
                                                view.isSettled()
                                                        ? CallResult.of(end(view, isolation))
                                                        : CallResult.failure(
                                                                ErrorCode.OFFSET_NOT_AVAILABLE,
                                                                "the leader is new"))));
    }
}
