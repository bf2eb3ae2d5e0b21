package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Moment;
import java.util.UUID;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The single {@link Turn} of a coordinator partition, reused for every step. It writes to the log
 * and sends responses between {@link #begin} and {@link #end}. Owned by the partition's loop.
 */
final class CoordinatorTurn<E> implements Turn<E> {

    private final CoordinatorPorts ports;
    private final TopicPartition partition;
    private final CoordinatorRecordCodec<E> codec;
    private final IntSupplier batchBytesMax;
    private final CoordinatorTimers timers;
    private final OpenReplies open;
    private final Ownership ownership;
    private final CoordinatorOutbox outbox;

    private @Nullable Writing<E> writing;

    private record Writing<E>(
            CoordinatorStateMachine<?, E> machine, CoordinatorLogWriter<E> log, int leaderEpoch) {}

    CoordinatorTurn(
            CoordinatorPorts ports,
            TopicPartition partition,
            CoordinatorRecordCodec<E> codec,
            IntSupplier batchBytesMax,
            CoordinatorTimers timers,
            OpenReplies open,
            Ownership ownership,
            CoordinatorOutbox outbox) {
        this.ports = ports;
        this.partition = partition;
        this.codec = codec;
        this.batchBytesMax = batchBytesMax;
        this.timers = timers;
        this.open = open;
        this.outbox = outbox;
        this.ownership = ownership;
    }

    /**
     * @param machine applies each entry at once
     * @param log receives the entries under that leader epoch
     */
    void begin(
            CoordinatorStateMachine<?, E> machine, CoordinatorLogWriter<E> log, int leaderEpoch) {
        writing = new Writing<>(machine, log, leaderEpoch);
    }

    void end() {
        writing = null;
    }

    @Override
    public Moment now() {
        return ports.clock().now();
    }

    @Override
    public MetadataImage image() {
        return ports.image().get();
    }

    @Override
    public UUID newId() {
        return ports.newId();
    }

    @Override
    public void write(E entry) {
        Writing<E> now = writing();
        now.machine().replay(entry);
        now.log().write(entry);
    }

    @Override
    public @Nullable Rejection rejection(E entry) {
        return CoordinatorLogWriter.rejection(codec, entry, partition, batchBytesMax.getAsInt());
    }

    @Override
    public <R> void respond(Reply<R> reply, CallResult<R> response) {
        if (response instanceof CallResult.Failure<R>(Rejection why) && !isRoutine(why.reason())) {
            respondIfCurrent(reply, response);
        } else {
            writing().log().afterAll(() -> open.complete(reply, response));
        }
    }

    /** Any other error can stop a client, or make it abandon its partitions. */
    private static boolean isRoutine(ErrorCode reason) {
        return reason == ErrorCode.REBALANCE_IN_PROGRESS
                || reason == ErrorCode.CONCURRENT_TRANSACTIONS;
    }

    @Override
    public <R> void respondIfCurrent(Reply<R> reply, CallResult<R> response) {
        CoordinatorLogWriter<E> log = writing().log();
        if (log.isIdle() || log.isLastBatchInFlight()) {
            log.afterAll(() ->
                    ownership.confirm(isCurrent ->
                            open.complete(
                                    reply,
                                    isCurrent
                                            ? response
                                            : CallResult.failure(
                                                    new CoordinatorErrors(ports.nodeId(), partition)
                                                            .unconfirmed()))));
        } else {
            // A write that is sent after the request confirms the epoch.
            log.afterAll(() -> open.complete(reply, response));
        }
    }

    @Override
    public void send(Object message) {
        Writing<E> now = writing();
        now.log().afterAll(() -> outbox.send(partition.partition(), now.leaderEpoch(), message));
    }

    @Override
    public void schedule(Object timer, long delayMs) {
        timers.schedule(timer, delayMs);
    }

    @Override
    public void cancel(Object timer) {
        timers.cancel(timer);
    }

    private Writing<E> writing() {
        if (writing == null) {
            throw new IllegalStateException(partition + " was scheduled while inactive");
        }
        return writing;
    }
}
