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
import io.taffrail.broker.storage.validation.AppendResult.Refused;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.PartitionWriter;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.simulation.cluster.BrokerLife;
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

    private static final long ANSWER_MS = 1_000;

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
    public CompletableFuture<Answer<Produced>> produce(
            TopicPartition partition,
            ByteBuffer batch,
            io.taffrail.gateway.link.Acks acks,
            int timeoutMs) {
        return append(partition, batch, AppendOrigin.COORDINATOR, null);
    }

    /**
     * @param transaction creates the transaction in the receiving broker; null for none
     */
    public CompletableFuture<Answer<Produced>> append(
            TopicPartition partition,
            ByteBuffer batch,
            AppendOrigin origin,
            @Nullable Transactions transaction) {
        ByteBuffer sent = ByteBuffer.allocate(batch.remaining()).put(batch.duplicate()).flip();
        return toLeader(
                partition,
                (broker, found, answer) ->
                        found.append(
                                new PendingAppend(
                                        new AppendRequest(copy(sent), origin),
                                        Acks.ALL,
                                        world.scheduler().nowNs() + ANSWER_MS * 1_000_000,
                                        () -> {},
                                        result -> answer.accept(produced(result)),
                                        null,
                                        transaction == null ? null : transaction.on(broker))));
    }

    /** Creates the transaction of a batch on the broker that received it. */
    @FunctionalInterface
    public interface Transactions {
        ProducerTransaction on(BrokerLife broker);
    }

    /** Copies the bytes, because the broker modifies them. */
    private static ByteBuffer copy(ByteBuffer sent) {
        return ByteBuffer.allocate(sent.limit()).put(sent.duplicate()).flip();
    }

    private static Answer<Produced> produced(AppendResult result) {
        return switch (result) {
            case Appended appended -> Answer.of(new Produced(appended.firstOffset(), -1));
            case Refused refused -> Answer.refused(refused.rejected());
        };
    }

    @Override
    public CompletableFuture<Answer<Fetched>> fetch(
            TopicPartition partition, long offset, int maxBytes, int maxWaitMs) {
        int known = epochOf(partition);
        return toLeader(
                partition,
                (_, found, answer) ->
                        answer.accept(
                                standing(
                                        found,
                                        known,
                                        view -> Answer.of(read(view, offset, maxBytes)))));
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
    public CompletableFuture<Answer<Long>> offset(TopicPartition partition, long timestampMs) {
        int known = epochOf(partition);
        return toLeader(
                partition,
                (_, found, answer) ->
                        answer.accept(
                                standing(
                                        found,
                                        known,
                                        view ->
                                                timestampMs == EARLIEST
                                                        ? Answer.of(view.log().logStartOffset())
                                                        : end(view))));
    }

    private static Answer<Long> end(PartitionView view) {
        return view.isSettled()
                ? Answer.of(view.highWatermark())
                : Answer.refused(ErrorCode.OFFSET_NOT_AVAILABLE, "the leader is new");
    }

    /** A read from a leader's view. */
    public interface Question<T> {
        Answer<T> of(PartitionView view);
    }

    public static <T> Answer<T> standing(Partition found, int known, Question<T> question) {
        PartitionView view = found.view();
        if (view == null) {
            return Answer.refused(ErrorCode.NOT_LEADER_OR_FOLLOWER, "it is not open");
        }
        EpochComparison standing = ReplicaRead.standing(view, known);
        if (standing != EpochComparison.CURRENT || view.isCutOff()) {
            return Answer.refused(
                    standing == EpochComparison.FENCED
                            ? ErrorCode.FENCED_LEADER_EPOCH
                            : ErrorCode.NOT_LEADER_OR_FOLLOWER,
                    "epoch " + known + " is " + standing);
        }
        return question.of(view);
    }

    public int epochOf(TopicPartition partition) {
        PartitionImage known = image.get().partition(partition.topic(), partition.partition());
        return known == null ? -1 : known.leaderEpoch();
    }

    /** A broker's handling of a request for one of its partitions. */
    public interface Request<T> {
        void run(BrokerLife broker, Partition partition, Consumer<Answer<T>> answer);
    }

    public <T> CompletableFuture<Answer<T>> toLeader(TopicPartition partition, Request<T> request) {
        PartitionImage known = image.get().partition(partition.topic(), partition.partition());
        if (known == null || !known.hasLeader()) {
            return calls.ask(0, null, ANSWER_MS, _ -> {});
        }
        BrokerLife broker = world.broker(known.leader()).life();
        return calls.ask(
                known.leader(),
                broker == null ? null : broker.process(),
                ANSWER_MS + 200,
                answer -> {
                    Partitions here = broker == null ? null : broker.partitions();
                    Partition found =
                            here == null
                                    ? null
                                    : here.find(partition.topic(), partition.partition());
                    if (broker == null || found == null) {
                        answer.accept(
                                Answer.refused(
                                        new Rejected(
                                                ErrorCode.NOT_LEADER_OR_FOLLOWER, "not here")));
                    } else {
                        request.run(broker, found, answer);
                    }
                });
    }
}
