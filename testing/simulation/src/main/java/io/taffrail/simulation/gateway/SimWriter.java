package io.taffrail.simulation.gateway;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.idempotency.IdempotencyKey;
import io.taffrail.gateway.idempotency.IdempotentWrites;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.gateway.WriteLedger.Kind;
import io.taffrail.simulation.gateway.WriteLedger.Write;
import io.taffrail.simulation.transaction.SimCalls;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** An HTTP client that sends one kind of write to any gateway, and reads its records back. */
final class SimWriter {

    private static final long MS = 1_000_000;
    private static final long RESPONSE_MS = 4_000;
    private static final long DAY_MS = 86_400_000;

    private final SimCalls calls;
    private final Supplier<SimGateway> anyGateway;
    private final WriteLedger ledger;
    private final Kind kind;
    private final int partitions;
    private final Random random;
    private boolean isStopped;
    private boolean isDone;

    SimWriter(
            SimCalls calls,
            Supplier<SimGateway> anyGateway,
            WriteLedger ledger,
            Kind kind,
            int partitions,
            Random random) {
        this.calls = calls;
        this.anyGateway = anyGateway;
        this.ledger = ledger;
        this.kind = kind;
        this.partitions = partitions;
        this.random = random;
        later(this::next);
    }

    /** Stops starting writes. A keyed write is still retried until it succeeds. */
    void stop() {
        isStopped = true;
    }

    boolean isDone() {
        return isDone;
    }

    private void later(Runnable task) {
        calls.process().after((1 + random.nextInt(60)) * MS, task);
    }

    private void next() {
        isDone = isStopped;
        if (isDone) {
            return;
        }
        Write write =
                ledger.begin(
                        kind,
                        kind == Kind.PLAIN || kind == Kind.INVALID ? 1 : 1 + random.nextInt(3));
        long timeMs =
                new SimClock(calls.world().scheduler()).nowMs()
                        + (kind == Kind.INVALID ? DAY_MS : 0);
        List<NewRecord> records = new ArrayList<>();
        for (long value : write.values) {
            byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
            records.add(new NewRecord(null, bytes, List.of(), random.nextInt(partitions), timeMs));
        }
        send(write, records);
    }

    private void send(Write write, List<NewRecord> records) {
        request(gateway -> submit(gateway, write, records))
                .thenAccept(response ->
                        later(() ->
                                response.accept(
                                        places -> onStored(write, records, places),
                                        why -> onFailed(write, records, why))));
    }

    private CompletableFuture<CallResult<RecordPositions>> submit(
            SimGateway gateway, Write write, List<NewRecord> records) {
        var content = AtomicWrite.of(GatewaySimulation.TOPIC, records);
        return switch (kind) {
            case PLAIN, INVALID -> gateway.post(GatewaySimulation.TOPIC, records.getFirst());
            case TRANSACTION -> gateway.transactions.write(content);
            case KEYED -> {
                var hashes = new Random(write.values.getFirst());
                var hash = new KeyHash(hashes.nextLong(), hashes.nextLong());
                yield gateway.keyed
                        .write(new IdempotencyKey(hash, hash), content)
                        .thenApply(response -> response.map(IdempotentWrites.Written::places));
            }
        };
    }

    private void onStored(Write write, List<NewRecord> records, RecordPositions places) {
        write.onAcknowledged(places);
        readBack(write.values.getFirst(), places.partition(0), places.offset(0));
        if (kind == Kind.KEYED && !isStopped && random.nextInt(3) == 0) {
            send(write, records);
        } else {
            next();
        }
    }

    private void onFailed(Write write, List<NewRecord> records, Rejection why) {
        if (kind != Kind.INVALID && why.reason() == ErrorCode.INVALID_TIMESTAMP) {
            throw new Violation("the valid write %s failed: %s", write.values, why);
        }
        if (kind == Kind.KEYED) {
            send(write, records);
        } else {
            next();
        }
    }

    /** The read is sometimes much later, when the leader may have restarted or changed. */
    private void readBack(long value, int partition, long offset) {
        var at = new TopicPartition(GatewaySimulation.TOPIC, partition);
        Function<SimGateway, CompletableFuture<CallResult<Read>>> read =
                gateway ->
                        new ReadCursor(gateway.client, at, offset)
                                .confirmingEnd()
                                .read(1, 0)
                                .thenApply(CallResult::of);
        Consumer<Read> check =
                outcome -> {
                    if (!(outcome instanceof Read.Records
                            || outcome instanceof Read.NotAvailable)) {
                        calls.world()
                                .scheduler()
                                .fail(
                                        new Violation(
                                                "value %d is at offset %d of %s, and a read says %s",
                                                value, offset, at, outcome));
                    }
                };
        calls.process()
                .after(
                        random.nextLong(random.nextBoolean() ? MS : 2_000 * MS),
                        () ->
                                request(read)
                                        .thenAccept(response -> response.accept(check, _ -> {})));
    }

    private <T> CompletableFuture<CallResult<T>> request(
            Function<SimGateway, CompletableFuture<CallResult<T>>> handler) {
        SimGateway gateway = anyGateway.get();
        return calls.call(
                gateway.id,
                gateway.process,
                RESPONSE_MS,
                respond -> handler.apply(gateway).thenAccept(respond));
    }

    @Override
    public String toString() {
        return kind + (isDone ? " done" : " waiting");
    }
}
