package io.taffrail.simulation.transaction;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Offset;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Add;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Begin;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.End;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.api.TransactionPartitions.Claim;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimProcess;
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
import java.util.function.Supplier;
import java.util.stream.IntStream;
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

    private final SimWorld world;
    private final SimCoordinators gateways;
    private final String id;
    private final boolean bumpsEpoch;
    private final int partitions;
    private final int timeoutMs;
    private final Random random;
    private final TransactionLedger ledger;
    private final SimProcess process;
    private final SimCalls calls;
    private final SimLeaders leaders;
    private final BatchWriter writer = new BatchWriter(Compression.NONE, 1 << 12);
    private final Map<Integer, Integer> nextSequences = new HashMap<>();
    private ProducerIdentity identity = new ProducerIdentity(-1, (short) -1);
    private boolean isStopped;
    private boolean isIdle;

    /** The open transaction, and the number of its requests that await a response. */
    private final class Open {
        private final Entry entry = ledger.begin(id);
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
        this.calls = new SimCalls(world, address, process);
        this.leaders = new SimLeaders(world, calls, this::image);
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
        sendWithRetries(
                () -> true,
                () ->
                        gateways.call(
                                calls,
                                coordinatorPartition(),
                                (gateway, response) ->
                                        gateway.ids()
                                                .submit(free ->
                                                        new Begin(id, timeoutMs, null, free))
                                                .thenAccept(response)),
                this::identified,
                _ -> later(this::begin));
    }

    private @Nullable PartitionImage coordinatorPartition() {
        return CoordinatorPartitioner.partitionOfTransaction(id, image());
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
            List<TopicPartition> all =
                    chosen.stream().map(p -> new TopicPartition(TOPIC, p)).toList();
            sendInTransaction(
                    open,
                    () ->
                            gateways.<Boolean>call(
                                    calls,
                                    coordinatorPartition(),
                                    (gateway, response) ->
                                            gateway.transactions()
                                                    .submit(new Add(id, identity, all))
                                                    .thenAccept(done ->
                                                            response.accept(done.map(_ -> true)))),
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
        Claim claim = claim(TOPIC, partition);
        if (bumpsEpoch && random.nextInt(20) == 0) {
            // An abandoned connection may still deliver the request. With transaction version 1,
            // the next transaction would include it, as it would in Kafka.
            world.scheduler()
                    .after(random.nextInt(3_000) * MS, () -> send(partition, batch, claim));
        }
        return send(partition, batch, claim);
    }

    private CompletableFuture<? extends CallResult<?>> send(
            int partition, ByteBuffer batch, Claim claim) {
        return leaders.append(
                new TopicPartition(TOPIC, partition),
                batch,
                AppendOrigin.CLIENT,
                broker -> new SimTransaction(world, gateways, broker, claim));
    }

    private Claim claim(String topic, int partition) {
        return new Claim(id, identity.id(), identity.epoch(), topic, partition, bumpsEpoch);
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
        var offset = new Offset(new TopicPartition(TOPIC, 0), null, open.entry.number(), -1, null);
        var commit =
                new Commit(id, "", null, -1, -1, ErrorCode.ILLEGAL_GENERATION, List.of(offset));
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
        var offsetsPartition = new TopicPartition(CoordinatedTopics.CONSUMER_OFFSETS, 0);
        return gateways.<Boolean>call(
                calls,
                coordinatorPartition(),
                (gateway, response) ->
                        gateway.transactions()
                                .submit(new Add(id, identity, List.of(offsetsPartition)))
                                .thenAccept(done -> response.accept(done.map(_ -> true))));
    }

    private CompletableFuture<? extends CallResult<?>> commitOffset(Commit commit) {
        Claim claim = claim(CoordinatedTopics.CONSUMER_OFFSETS, 0);
        return gateways.<Boolean>call(
                calls,
                CoordinatorPartitioner.partitionOf(id, image()),
                (gateway, response) ->
                        gateway.commits()
                                .commit(commit, claim)
                                .thenAccept(done -> response.accept(done.map(_ -> true))));
    }

    private void end(Open open, boolean isCommitted) {
        open.isOver = true;
        open.entry.outcome(isCommitted ? Outcome.UNKNOWN : Outcome.NOT_COMMITTED);
        ProducerIdentity ended = identity;
        boolean awaitsMarkers = random.nextBoolean();
        sendWithRetries(
                () -> true,
                () ->
                        gateways.<ProducerIdentity>call(
                                calls,
                                coordinatorPartition(),
                                (gateway, response) ->
                                        gateway.ids()
                                                .submit(free ->
                                                        new End(
                                                                id,
                                                                ended,
                                                                isCommitted,
                                                                bumpsEpoch,
                                                                awaitsMarkers,
                                                                free))
                                                .thenAccept(response)),
                next -> {
                    if (isCommitted) {
                        open.entry.outcome(Outcome.COMMITTED);
                    }
                    identified(next);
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
