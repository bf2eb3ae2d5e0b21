package io.taffrail.simulation.transaction;

import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.partition.ProducerTransaction;
import io.taffrail.broker.partition.ReplicaRead;
import io.taffrail.broker.replication.EpochComparison;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.PartitionWriter;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimWorld;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One process's client for partition leaders on the simulated network. It performs the work of the
 * brokers' handlers without the wire protocol.
 */
public final class SimLeaders implements PartitionWriter, PartitionReader {

    private static final long RESPONSE_TIMEOUT_MS = 1_000;

    private final SimWorld world;
    private final SimCalls calls;
    private final Supplier<MetadataImage> image;

    public SimLeaders(SimWorld world, SimCalls calls, Supplier<MetadataImage> image) {
        this.world = world;
        this.calls = calls;
        this.image = image;
    }

    /** Appends as a coordinator does to its own partition. */
    @Override
    public CompletableFuture<CallResult<Produced>> produce(
            TopicPartition partition,
            ByteBuffer batch,
            io.taffrail.gateway.link.ProduceAcks acks,
            int timeoutMs) {
        return append(partition, batch, AppendOrigin.COORDINATOR, null);
    }

    /**
     * @param transaction creates the transaction in the receiving broker; null for none
     */
    public CompletableFuture<CallResult<Produced>> append(
            TopicPartition partition,
            ByteBuffer batch,
            AppendOrigin origin,
            @Nullable Transactions transaction) {
        ByteBuffer sent = ByteBuffer.allocate(batch.remaining()).put(batch.duplicate()).flip();
        return toLeader(
                partition,
                (broker, found, response) ->
                        found.append(
                                new PendingAppend(
                                        new AppendRequest(copy(sent), origin),
                                        Acks.ALL,
                                        world.scheduler().nowNs() + RESPONSE_TIMEOUT_MS * 1_000_000,
                                        () -> {},
                                        result -> response.accept(produced(result)),
                                        null,
                                        transaction == null ? null : transaction.on(broker))));
    }

    /** Creates the transaction of a batch on the broker that received it. */
    @FunctionalInterface
    public interface Transactions {
        ProducerTransaction on(SimBrokerIncarnation broker);
    }

    /** Copies the bytes, because the broker modifies them. */
    private static ByteBuffer copy(ByteBuffer sent) {
        return ByteBuffer.allocate(sent.limit()).put(sent.duplicate()).flip();
    }

    private static CallResult<Produced> produced(AppendResult result) {
        return switch (result) {
            case Appended appended -> CallResult.of(new Produced(appended.firstOffset(), -1));
            case Rejected rejected -> CallResult.failure(rejected.rejected());
        };
    }

    @Override
    public CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition, long offset, int maxBytes, int maxWaitMs) {
        int known = epochOf(partition);
        return toLeader(
                partition,
                (_, found, response) ->
                        response.accept(
                                readInEpoch(
                                        found,
                                        known,
                                        view -> CallResult.of(read(view, offset, maxBytes)))));
    }

    private static Fetched read(PartitionView view, long offset, int maxBytes) {
        try {
            ByteBuffer batches = ByteBuffer.allocate(0);
            if (view.log().read(offset, maxBytes, view.highWatermark(), true)
                            instanceof LogSlice slice
                    && slice.file() != null) {
                batches = ByteBuffer.allocate(slice.sizeInBytes());
                slice.file().read(batches, slice.position());
                batches.flip();
            }
            return new Fetched(batches, view.highWatermark(), view.log().logStartOffset());
        } catch (IOException e) {
            throw new IllegalStateException("a log cannot be read", e);
        }
    }

    @Override
    public CompletableFuture<CallResult<Long>> offset(TopicPartition partition, long timestampMs) {
        int known = epochOf(partition);
        return toLeader(
                partition,
                (_, found, response) ->
                        response.accept(
                                readInEpoch(
                                        found,
                                        known,
                                        view ->
                                                timestampMs == EARLIEST
                                                        ? CallResult.of(view.log().logStartOffset())
                                                        : end(view))));
    }

    private static CallResult<Long> end(PartitionView view) {
        return view.isSettled()
                ? CallResult.of(view.highWatermark())
                : CallResult.failure(ErrorCode.OFFSET_NOT_AVAILABLE, "the leader is new");
    }

    /** A read from a leader's view. */
    public interface Query<T> {
        CallResult<T> of(PartitionView view);
    }

    public static <T> CallResult<T> readInEpoch(Partition found, int known, Query<T> query) {
        PartitionView view = found.view();
        if (view == null) {
            return CallResult.failure(ErrorCode.NOT_LEADER_OR_FOLLOWER, "it is not open");
        }
        EpochComparison comparison = ReplicaRead.checkLeader(view, known);
        if (comparison != EpochComparison.CURRENT || view.isIsolated()) {
            return CallResult.failure(
                    comparison == EpochComparison.FENCED
                            ? ErrorCode.FENCED_LEADER_EPOCH
                            : ErrorCode.NOT_LEADER_OR_FOLLOWER,
                    "epoch " + known + " is " + comparison);
        }
        return query.of(view);
    }

    public int epochOf(TopicPartition partition) {
        PartitionImage known = image.get().partition(partition.topic(), partition.partition());
        return known == null ? -1 : known.leaderEpoch();
    }

    /** A broker's handling of a request for one of its partitions. */
    public interface Request<T> {
        void run(
                SimBrokerIncarnation broker, Partition partition, Consumer<CallResult<T>> response);
    }

    public <T> CompletableFuture<CallResult<T>> toLeader(
            TopicPartition partition, Request<T> request) {
        PartitionImage known = image.get().partition(partition.topic(), partition.partition());
        if (known == null || !known.hasLeader()) {
            return calls.call(0, null, RESPONSE_TIMEOUT_MS, _ -> {});
        }
        SimBrokerIncarnation broker = world.broker(known.leader()).incarnation();
        return calls.call(
                known.leader(),
                broker == null ? null : broker.process(),
                RESPONSE_TIMEOUT_MS + 200,
                response -> {
                    Partitions here = broker == null ? null : broker.partitions();
                    Partition found =
                            here == null
                                    ? null
                                    : here.find(partition.topic(), partition.partition());
                    if (broker == null || found == null) {
                        response.accept(
                                CallResult.failure(
                                        new Rejection(
                                                ErrorCode.NOT_LEADER_OR_FOLLOWER, "not here")));
                    } else {
                        request.run(broker, found, response);
                    }
                });
    }
}
