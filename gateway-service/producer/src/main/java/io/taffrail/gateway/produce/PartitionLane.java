package io.taffrail.gateway.produce;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.memory.ByteBudget;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.records.ProducerSequence;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Batches the records for one partition and acks setting. One request is in flight, and records
 * that arrive meanwhile accumulate in the next batch. Batches therefore grow with the load, and a
 * single record is sent without delay. Except with acks=0, batches carry a producer id, so that a
 * retry after a lost response is not written twice.
 *
 * <p>The lane's lock guards its fields. It is never held during a call to the network or a sink.
 */
final class PartitionLane {

    /**
     * With this many senders in a batch, a broker request costs as much as a few of their requests.
     */
    private static final int MANY_SENDERS = 4;

    private final TopicPartition partition;
    private final ProduceAcks acks;
    private final PartitionWriter writer;
    private final ProducerIds producerIds;
    private final ByteBudget budget;
    private final ProducerLimits limits;
    private final Clock clock;
    private final Loop timers;
    private final Executor afterRequests;

    private final ArrayDeque<AccumulatingBatch> waiting = new ArrayDeque<>();

    /** The halves of rejected batches. They are sent first, and accept no additional records. */
    private final ArrayDeque<AccumulatingBatch> rejected = new ArrayDeque<>();

    private boolean isSending;
    private @Nullable ProducerIdentity identity;
    private int nextSequence;

    PartitionLane(
            TopicPartition partition,
            ProduceAcks acks,
            PartitionWriter writer,
            ProducerIds producerIds,
            ByteBudget budget,
            ProducerLimits limits,
            Clock clock,
            Loop timers,
            Executor afterRequests) {
        this.partition = partition;
        this.acks = acks;
        this.writer = writer;
        this.producerIds = producerIds;
        this.budget = budget;
        this.limits = limits;
        this.clock = clock;
        this.timers = timers;
        this.afterRequests = afterRequests;
    }

    /** Queues a record that is already counted in the budget. {@link #flush} sends it. */
    synchronized void append(
            NewRecord record, Deliveries sink, int tag, int weight, int batchBytesMax) {
        AccumulatingBatch last = waiting.peekLast();
        if (last == null || !last.append(record, sink, tag, weight)) {
            var next = new AccumulatingBatch(batchBytesMax, clock.stopwatchMs());
            // The first record always fits. The broker decides whether it is too large.
            next.append(record, sink, tag, weight);
            waiting.add(next);
        }
    }

    /** Sends the next batch unless one is in flight. */
    void flush() {
        AccumulatingBatch next;
        synchronized (this) {
            if (isSending || (waiting.isEmpty() && rejected.isEmpty())) {
                return;
            }
            isSending = true;
            next = rejected.isEmpty() ? waiting.remove() : rejected.remove();
        }
        prepare(next, null, new AppendAttempts(next.createdMs, limits.deliveryTimeoutMs()));
    }

    /**
     * @param built the bytes of the batch, if it was sent under another producer id
     */
    private void prepare(
            AccumulatingBatch batch, @Nullable ByteBuffer built, AppendAttempts attempts) {
        ProducerIdentity known = identity;
        if (isIdempotent() && known == null) {
            requestIdentity(batch, built, attempts);
            return;
        }
        if (known != null && built != null) {
            send(batch, BatchIdentity.rewrite(built, known), attempts);
            return;
        }
        if (known != null) {
            batch.writer.producer(known.id(), known.epoch(), nextSequence);
        }
        send(batch, built == null ? batch.writer.build() : built, attempts);
    }

    private boolean isIdempotent() {
        return acks != ProduceAcks.NONE;
    }

    private void requestIdentity(
            AccumulatingBatch batch, @Nullable ByteBuffer built, AppendAttempts attempts) {
        Runnable again = () -> prepare(batch, built, attempts);
        Consumer<ProducerIdentity> onIdentity =
                given -> {
                    identity = given;
                    nextSequence = 0;
                    again.run();
                };
        Consumer<Rejection> onRejected =
                why -> {
                    if (attempts.countFailure(clock.stopwatchMs())) {
                        timers.schedule(attempts.backoffMs(), again);
                    } else {
                        finish(batch, () -> batch.rejected(why));
                    }
                };
        producerIds.next().thenAccept(response -> response.accept(onIdentity, onRejected));
    }

    private void send(AccumulatingBatch batch, ByteBuffer bytes, AppendAttempts attempts) {
        writer.produce(partition, bytes, acks, limits.requestTimeoutMs())
                .thenAccept(response ->
                        response.accept(
                                at -> succeed(batch, bytes, at.baseOffset(), at.logAppendTimeMs()),
                                why -> onRejected(batch, bytes, attempts, why)));
    }

    private void onRejected(
            AccumulatingBatch batch, ByteBuffer bytes, AppendAttempts attempts, Rejection why) {
        if (acks != ProduceAcks.ALL && why.reason() == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER) {
            // A new leader may lack earlier batches with acks=1, and then lacks this one too.
            attempts.onMissing();
        }
        switch (attempts.onRejected(why.reason(), clock.stopwatchMs())) {
            case RETRY -> timers.schedule(attempts.backoffMs(), () -> send(batch, bytes, attempts));
            case NEW_PRODUCER -> {
                abandonIdentity();
                timers.schedule(attempts.backoffMs(), () -> prepare(batch, bytes, attempts));
            }
            case FAIL -> {
                if (attempts.isUncertain()) {
                    abandonIdentity();
                } else if (why.reason().isInvalidBatch() && BatchIdentity.recordCount(bytes) > 1) {
                    split(batch, bytes);
                    return;
                }
                finish(batch, () -> batch.rejected(attempts.failure(why)));
            }
        }
    }

    /** The broker rejects a whole batch for one record. Bisection lets only that record fail. */
    private void split(AccumulatingBatch batch, ByteBuffer bytes) {
        List<AccumulatingBatch> halves = batch.halves(bytes);
        synchronized (this) {
            halves.reversed().forEach(rejected::addFirst);
            isSending = false;
        }
        flush();
    }

    private void succeed(
            AccumulatingBatch batch, ByteBuffer bytes, long offset, long appendTimeMs) {
        if (identity != null) {
            nextSequence = ProducerSequence.plus(nextSequence, BatchIdentity.recordCount(bytes));
        }
        finish(batch, () -> batch.delivered(partition.partition(), offset, appendTimeMs));
    }

    private void finish(AccumulatingBatch batch, Runnable report) {
        budget.release(batch.weightBytes);
        if (batch.runCount() >= MANY_SENDERS) {
            // While the CPUs are busy with these responses, the next batch grows.
            try {
                report.run();
            } finally {
                afterRequests.execute(this::sendNext);
            }
        } else {
            sendNext();
            report.run();
        }
    }

    private void sendNext() {
        synchronized (this) {
            isSending = false;
        }
        flush();
    }

    /**
     * It is unknown whether the log has the batch, so its sequence numbers cannot be reused. With
     * the same producer id, the next batch could be dropped as a duplicate.
     */
    private void abandonIdentity() {
        identity = null;
        producerIds.forget();
    }
}
