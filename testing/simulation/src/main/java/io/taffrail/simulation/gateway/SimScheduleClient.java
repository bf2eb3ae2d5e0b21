package io.taffrail.simulation.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.produce.Delay;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.ScheduledRecord;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.gateway.ScheduleLedger.Fate;
import io.taffrail.simulation.gateway.ScheduleLedger.Version;
import io.taffrail.simulation.transaction.SimCalls;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Schedules one id after another, and replaces or cancels most of them at about their time. */
final class SimScheduleClient {

    /** A forward step of the clock reaches these records, but the brokers reject its timestamps. */
    static final long LATER_MS = 5 * 3_600_000;

    private static final long YEAR_MS = 366 * 86_400_000L;
    private static final long RESPONSE_MS = 4_000;

    private final SimCalls calls;
    private final Supplier<SimSchedules> anyGateway;
    private final ScheduleLedger ledger;
    private final Random random;
    private final Clock clock;
    private final boolean areClocksRight;
    private int ids;
    private boolean isStopped;
    private boolean isDone;

    SimScheduleClient(
            SimCalls calls,
            Supplier<SimSchedules> anyGateway,
            ScheduleLedger ledger,
            Random random,
            boolean areClocksRight) {
        this.calls = calls;
        this.anyGateway = anyGateway;
        this.ledger = ledger;
        this.random = random;
        this.clock = new SimClock(calls.world().scheduler());
        this.areClocksRight = areClocksRight;
        after(1, this::next);
    }

    /** A cancellation is still retried until it has a result. */
    void stop() {
        isStopped = true;
    }

    boolean isDone() {
        return isDone;
    }

    private void after(long delayMs, Runnable task) {
        calls.process().after(Math.max(1, delayMs) * SimDeployment.MS, task);
    }

    private void next() {
        isDone = isStopped;
        if (!isDone) {
            schedule(calls.from() + "-" + ids++, null);
        }
    }

    private void schedule(String id, @Nullable Version earlier) {
        long delayMs =
                switch (random.nextInt(12)) {
                    case 0 -> YEAR_MS;
                    case 1 -> LATER_MS;
                    case 2 -> -random.nextInt(1_000);
                    default -> random.nextInt(200);
                };
        Version version = ledger.add(id, clock.nowMs() + delayMs);
        if (earlier != null) {
            earlier.expect(Fate.EITHER, "it may have been replaced");
        }
        boolean isTransaction = random.nextInt(3) == 0;
        request(gateway -> write(gateway.gateway, version, isTransaction))
                .thenAccept(response ->
                        response.accept(
                                _ -> onStored(version, earlier, delayMs >= LATER_MS),
                                // The write can still arrive, so the id is not used again.
                                _ -> after(random.nextInt(50), this::next)));
    }

    private CompletableFuture<CallResult<RecordPositions>> write(
            SimGateway gateway, Version version, boolean isTransaction) {
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(version.value).array();
        long nowMs = clock.nowMs();
        if (ScheduleTopics.find(gateway.image(), ScheduleSimulation.TOPIC) == null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.NETWORK_EXCEPTION, "the gateway has no metadata yet"));
        }
        if (!isTransaction) {
            return gateway.post(
                    ScheduleSimulation.TOPIC,
                    new NewRecord(version.key(), value, List.of(), NewRecord.ANY_PARTITION, nowMs)
                            .withDelay(
                                    new Delay(
                                            nowMs,
                                            version.dueMs,
                                            false,
                                            version.id,
                                            new UUID(0, 0))));
        }
        // As a Kafka producer writes it.
        var pending =
                new ScheduledRecord(
                        version.id.getBytes(UTF_8),
                        version.dueMs,
                        version.key(),
                        value,
                        List.of(),
                        -1);
        return gateway.transactions.write(
                AtomicWrite.of(
                        ScheduleTopics.of(ScheduleSimulation.TOPIC),
                        List.of(
                                new NewRecord(
                                        pending.id(), value, pending.storedHeaders(), 0, nowMs))));
    }

    private void onStored(Version version, @Nullable Version earlier, boolean isBeyondTheRun) {
        version.expect(isBeyondTheRun ? Fate.PENDING : Fate.DELIVERED, "it was acknowledged");
        if (earlier != null && areClocksRight && clock.nowMs() < earlier.dueMs) {
            earlier.expect(Fate.NOT_DELIVERED, "it was replaced before its time");
        }
        long untilDueMs = isBeyondTheRun ? 0 : version.dueMs - clock.nowMs();
        long delayMs = random.nextInt(4) == 0 ? 0 : untilDueMs - 15 + random.nextInt(40);
        switch (isStopped ? 0 : random.nextInt(4)) {
            case 0, 1 -> after(random.nextInt(30), this::next);
            case 2 -> after(delayMs, () -> schedule(version.id, version));
            default -> after(delayMs, () -> cancel(version));
        }
    }

    private void cancel(Version version) {
        request(gateway ->
                        gateway.schedules.cancel(
                                ScheduleSimulation.TOPIC, version.id.getBytes(UTF_8)))
                .thenAccept(response ->
                        response.accept(
                                isCancelled -> {
                                    version.expect(
                                            isCancelled ? Fate.NOT_DELIVERED : Fate.DELIVERED,
                                            isCancelled
                                                    ? "it was cancelled"
                                                    : "its cancellation came too late");
                                    // The response can be lost.
                                    after(
                                            random.nextInt(30),
                                            random.nextInt(4) == 0
                                                    ? () -> cancel(version)
                                                    : this::next);
                                },
                                _ -> after(random.nextInt(10), () -> cancel(version))));
    }

    private <T> CompletableFuture<CallResult<T>> request(
            Function<SimSchedules, CompletableFuture<CallResult<T>>> handler) {
        SimSchedules to = anyGateway.get();
        return calls.call(
                to.gateway.id,
                to.gateway.process,
                RESPONSE_MS,
                respond -> handler.apply(to).thenAccept(respond));
    }
}
