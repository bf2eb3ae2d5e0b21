package io.taffrail.simulation.transaction;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.wire.MarkersAwaited;
import io.taffrail.simulation.cluster.ProduceRequests;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimTransport;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.transaction.TransactionLedger.Entry;
import io.taffrail.simulation.transaction.TransactionLedger.Outcome;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * One run of a client with a transactional id. It repeatedly writes to some partitions, optionally
 * commits an offset, and commits or aborts. Like Kafka's clients, it retries after retriable
 * errors. When it is fenced, it initializes again.
 */
final class SimTransactionalProducer {

    static final String TOPIC = "payments";
    private static final long MS = 1_000_000;
    private static final int RECORDS_MAX = 3;
    private static final long TIMEOUT_MS = 1_200;

    private final SimWorld world;
    private final SimCoordinators gateways;
    private final String id;
    private final boolean bumpsEpoch;
    private final int partitions;
    private final int timeoutMs;
    private final Random random;
    private final TransactionLedger ledger;
    private final SimProcess process;
    private final NodeClient client;
    private final BatchWriter writer = new BatchWriter(Compression.NONE, 1 << 12);
    private final Map<Integer, Integer> nextSequences = new HashMap<>();
    private ProducerIdentity identity = new ProducerIdentity(-1, (short) -1);
    private boolean isStopped;
    private boolean isIdle;

    /** The open transaction, and the number of its requests that await a response. */
    private final class Open {
        private final Entry entry = ledger.begin(id);
        private final Map<Integer, Integer> firstSequences = Map.copyOf(nextSequences);
        private int missing;
        private boolean isOver;
    }

    /**
     * @param bumpsEpoch whether it uses transaction version 2
     */
    SimTransactionalProducer(
            SimWorld world,
            SimCoordinators gateways,
            int address,
            String id,
            boolean bumpsEpoch,
            int partitions,
            Random random,
            TransactionLedger ledger) {
        this.world = world;
        this.gateways = gateways;
        this.id = id;
        this.bumpsEpoch = bumpsEpoch;
        this.partitions = partitions;
        this.timeoutMs = 1_000 + random.nextInt(4_000);
        this.random = random;
        this.ledger = ledger;
        this.process = new SimProcess(world.scheduler());
        this.client = new SimTransport(world.network(), address, process, () -> id).newClient();
        process.run(this::begin);
    }

    SimProcess process() {
        return process;
    }

    /** Stops starting transactions. */
    void stop() {
        isStopped = true;
    }

    boolean isDone() {
        return isIdle || !process.isAlive();
    }

    /** The metadata of a random broker, which may be stale. */
    private MetadataImage image() {
        SimBrokerIncarnation broker =
                world.brokers().get(random.nextInt(world.brokers().size())).incarnation();
        return broker == null ? MetadataImage.EMPTY : broker.link().image();
    }

    private void begin() {
        var request =
                new InitProducerIdRequestData()
                        .setTransactionalId(id)
                        .setTransactionTimeoutMs(timeoutMs);
        sendWithRetries(
                () -> true,
                () ->
                        call(
                                coordinator(),
                                request,
                                5,
                                InitProducerIdResponseData.class,
                                InitProducerIdResponseData::errorCode),
                response ->
                        identified(
                                new ProducerIdentity(
                                        response.producerId(), response.producerEpoch())),
                _ -> later(this::begin));
    }

    private @Nullable NodeAddress coordinator() {
        return ownerOf(CoordinatorPartitioner.partitionOfTransaction(id, image()));
    }

    private @Nullable NodeAddress ownerOf(@Nullable PartitionImage partition) {
        SimCoordinator gateway = partition == null ? null : gateways.find(partition.coordinator());
        return gateway == null ? null : gateway.address();
    }

    /** Uses several connections, so that a request need not wait for the response to another. */
    private <R extends ApiMessage> CompletableFuture<CallResult<R>> call(
            @Nullable NodeAddress node,
            ApiMessage request,
            int version,
            Class<R> type,
            Function<R, Short> errorCode) {
        if (node == null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(ErrorCode.NETWORK_EXCEPTION, "no node is known"));
        }
        return client.sendExactly(
                        node,
                        LanePurpose.GENERAL.lane(random.nextInt(8)),
                        request,
                        (short) version,
                        TIMEOUT_MS,
                        type)
                .handle((response, failure) -> {
                    ErrorCode error =
                            failure == null
                                    ? ErrorTable.rejection(errorCode.apply(response))
                                    : ErrorCode.NETWORK_EXCEPTION;
                    return error == null
                            ? CallResult.of(response)
                            : CallResult.failure(error, "the request failed");
                });
    }

    private void identified(ProducerIdentity next) {
        if (!next.equals(identity)) {
            nextSequences.clear();
        }
        identity = next;
        later(this::nextTransaction);
    }

    private void later(Runnable task) {
        process.after((1 + random.nextInt(50)) * MS, task);
    }

    private void nextTransaction() {
        if (isStopped) {
            isIdle = true;
            return;
        }
        var open = new Open();
        List<Integer> chosen =
                IntStream.range(0, partitions)
                        .filter(p -> p == 0 || random.nextBoolean())
                        .boxed()
                        .toList();
        if (bumpsEpoch) {
            write(open, chosen);
        } else {
            var request =
                    new AddPartitionsToTxnRequestData()
                            .setV3AndBelowTransactionalId(id)
                            .setV3AndBelowProducerId(identity.id())
                            .setV3AndBelowProducerEpoch(identity.epoch());
            request.v3AndBelowTopics()
                    .add(new AddPartitionsToTxnTopic().setName(TOPIC).setPartitions(chosen));
            sendInTransaction(
                    open,
                    () ->
                            call(
                                    coordinator(),
                                    request,
                                    3,
                                    AddPartitionsToTxnResponseData.class,
                                    response ->
                                            response.resultsByTopicV3AndBelow()
                                                    .find(TOPIC)
                                                    .resultsByPartition()
                                                    .find(0)
                                                    .partitionErrorCode()),
                    () -> write(open, chosen));
        }
    }

    private void write(Open open, List<Integer> chosen) {
        boolean hasOffset = random.nextInt(3) == 0;
        open.missing = 1;
        for (int partition : chosen) {
            for (int i = random.nextInt(4) == 0 ? 2 : 1; i > 0; i--) {
                open.missing++;
                ByteBuffer batch = batch(open.entry, partition);
                sendInTransaction(
                        open, () -> append(partition, batch), () -> onResponse(open, hasOffset));
            }
        }
        onResponse(open, hasOffset);
    }

    private ByteBuffer batch(Entry entry, int partition) {
        int count = 1 + random.nextInt(RECORDS_MAX);
        int sequence = nextSequences.getOrDefault(partition, 0);
        nextSequences.put(partition, sequence + count);
        writer.reset().producer(identity.id(), identity.epoch(), sequence).transactional();
        for (int i = 0; i < count; i++) {
            byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(entry.nextValue()).array();
            writer.append(1_700_000_000_000L, null, value, List.of());
        }
        ByteBuffer built = writer.build();
        return ByteBuffer.allocate(built.remaining()).put(built).flip();
    }

    private CompletableFuture<? extends CallResult<?>> append(int partition, ByteBuffer batch) {

        if (bumpsEpoch && random.nextInt(20) == 0) {
            // An abandoned connection may still deliver the request. With transaction version 1,
            // the next transaction would include it, as it would in Kafka.
            world.scheduler().after(random.nextInt(3_000) * MS, () -> send(partition, batch));
        }
        return send(partition, batch);
    }

    private CompletableFuture<? extends CallResult<?>> send(int partition, ByteBuffer batch) {
        PartitionImage known = image().partition(TOPIC, partition);
        return call(
                known == null || !known.hasLeader() ? null : world.broker(known.leader()).address(),
                ProduceRequests.of(TOPIC, partition, batch).setTransactionalId(id),
                bumpsEpoch ? 12 : 11,
                ProduceResponseData.class,
                response -> ProduceRequests.resultOf(response).errorCode());
    }

    private void onResponse(Open open, boolean hasOffset) {
        open.missing--;
        if (open.missing > 0 || open.isOver) {
            return;
        }
        if (hasOffset) {
            open.entry.commitsOffset();
            commitOffset(open);
        } else {
            end(open, random.nextInt(4) > 0);
        }
    }

    private void commitOffset(Open open) {
        var offset = new TxnOffsetCommitRequestPartition().setCommittedOffset(open.entry.number());
        var commit =
                new TxnOffsetCommitRequestData()
                        .setTransactionalId(id)
                        .setGroupId(id)
                        .setProducerId(identity.id())
                        .setProducerEpoch(identity.epoch())
                        .setTopics(
                                List.of(
                                        new TxnOffsetCommitRequestTopic()
                                                .setName(TOPIC)
                                                .setPartitions(List.of(offset))));
        Runnable next = () -> end(open, random.nextInt(4) > 0);
        if (bumpsEpoch) {
            sendInTransaction(open, () -> commitOffset(commit), next);
        } else {
            sendInTransaction(
                    open,
                    this::addGroup,
                    () -> sendInTransaction(open, () -> commitOffset(commit), next));
        }
    }

    private CompletableFuture<? extends CallResult<?>> addGroup() {
        var request =
                new AddOffsetsToTxnRequestData()
                        .setTransactionalId(id)
                        .setGroupId(id)
                        .setProducerId(identity.id())
                        .setProducerEpoch(identity.epoch());
        return call(
                coordinator(),
                request,
                4,
                AddOffsetsToTxnResponseData.class,
                AddOffsetsToTxnResponseData::errorCode);
    }

    private CompletableFuture<? extends CallResult<?>> commitOffset(
            TxnOffsetCommitRequestData commit) {
        return call(
                ownerOf(CoordinatorPartitioner.partitionOf(id, image())),
                commit,
                bumpsEpoch ? 5 : 4,
                TxnOffsetCommitResponseData.class,
                response -> response.topics().getFirst().partitions().getFirst().errorCode());
    }

    private void end(Open open, boolean isCommitted) {
        open.isOver = true;
        open.entry.outcome(isCommitted ? Outcome.UNKNOWN : Outcome.NOT_COMMITTED);
        if (!bumpsEpoch && !isCommitted && open.entry.number() % 4 == 0) {
            // librdkafka reuses the sequences of aborted batches whose responses it has lost.
            nextSequences.clear();
            nextSequences.putAll(open.firstSequences);
        }
        ProducerIdentity ended = identity;
        var plain =
                new EndTxnRequestData()
                        .setTransactionalId(id)
                        .setProducerId(ended.id())
                        .setProducerEpoch(ended.epoch())
                        .setCommitted(isCommitted);
        ApiMessage request = random.nextBoolean() ? MarkersAwaited.in(plain) : plain;
        sendWithRetries(
                () -> true,
                () ->
                        call(
                                coordinator(),
                                request,
                                bumpsEpoch ? 5 : 4,
                                EndTxnResponseData.class,
                                EndTxnResponseData::errorCode),
                response -> {
                    if (isCommitted) {
                        open.entry.outcome(Outcome.COMMITTED);
                    }
                    identified(
                            bumpsEpoch
                                    ? new ProducerIdentity(
                                            response.producerId(), response.producerEpoch())
                                    : ended);
                },
                why -> {
                    if (why.reason() == ErrorCode.TRANSACTION_ABORTABLE) {
                        // The transaction timed out and was aborted.
                        end(open, false);
                    } else {
                        later(this::begin);
                    }
                });
    }

    /** Sends a request of an open transaction, and ends the transaction if it is rejected. */
    private void sendInTransaction(
            Open open,
            Supplier<CompletableFuture<? extends CallResult<?>>> request,
            Runnable next) {
        sendWithRetries(
                () -> !open.isOver,
                () -> request.get().thenApply(response -> response.map(Objects::requireNonNull)),
                _ -> {
                    if (!open.isOver) {
                        next.run();
                    }
                },
                _ -> {
                    if (!open.isOver) {
                        if (bumpsEpoch) {
                            end(open, false);
                        } else {
                            // The sequence numbers have a gap, so a new epoch is needed anyway.
                            open.isOver = true;
                            later(this::begin);
                        }
                    }
                });
    }

    /** Retries the request until it succeeds or fails with a fatal error. */
    private <T> void sendWithRetries(
            Supplier<Boolean> isWanted,
            Supplier<CompletableFuture<CallResult<T>>> request,
            Consumer<T> onSuccess,
            Consumer<Rejection> onRejected) {
        if (!isWanted.get()) {
            return;
        }
        request.get()
                .thenAccept(response -> {
                    switch (response) {
                        case CallResult.Success<T> given -> onSuccess.accept(given.value());
                        case CallResult.Failure<T> rejected -> {
                            if (isFatal(rejected.rejected().reason())) {
                                onRejected.accept(rejected.rejected());
                            } else {
                                later(() ->
                                        sendWithRetries(isWanted, request, onSuccess, onRejected));
                            }
                        }
                    }
                });
    }

    private static boolean isFatal(ErrorCode reason) {
        return switch (reason) {
            case PRODUCER_FENCED,
                    INVALID_PRODUCER_EPOCH,
                    INVALID_PRODUCER_ID_MAPPING,
                    UNKNOWN_PRODUCER_ID,
                    INVALID_TXN_STATE,
                    TRANSACTION_ABORTABLE ->
                    true;
            default -> false;
        };
    }

    @Override
    public String toString() {
        return "%s as %s%s".formatted(id, identity, isDone() ? ", done" : "");
    }
}
