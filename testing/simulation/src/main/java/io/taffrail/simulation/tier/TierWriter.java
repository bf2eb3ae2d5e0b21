package io.taffrail.simulation.tier;

import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.storage.producer.ActiveProducer;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.TransactionMarker;
import io.taffrail.simulation.cluster.Violation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An idempotent or transactional producer with one batch in flight. Some write rarely and keep
 * repeating their last batch, as if its acknowledgement had been lost. Each transaction has its own
 * producer epoch, which determines its outcome.
 */
final class TierWriter {
    static final int BATCH_BYTES_MAX = 1 << 12;

    private static final long TIMEOUT_MS = 500;
    private static final Set<ErrorCode> TRANSIENT =
            Set.of(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER,
                    ErrorCode.REQUEST_TIMED_OUT,
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    ErrorCode.KAFKA_STORAGE_ERROR);

    private final Stage stage;
    private final TierModel model;
    private final long producerId;
    private final boolean isTransactional;
    private final int uncleanEpoch;
    private final BatchWriter writer = new BatchWriter(Compression.NONE, BATCH_BYTES_MAX);
    private short epoch;
    private int sequence;
    private int written;
    private @Nullable Batch last;
    private boolean isAcknowledged = true;

    /**
     * @param value that of the first record, or -1 for a marker
     */
    private record Batch(ByteBuffer bytes, AppendOrigin origin, long value) {}

    TierWriter(Stage stage, TierModel model, long producerId, boolean isTransactional) {
        this.stage = stage;
        this.model = model;
        this.producerId = producerId;
        this.isTransactional = isTransactional;
        this.uncleanEpoch = model.uncleanEpoch();
    }

    static boolean aborts(long producerId, int epoch) {
        return (producerId + epoch) % 2 == 0;
    }

    /** An unclean election can lose what it has written, so it must not continue. */
    boolean isRetired() {
        return model.isDeleted() || model.uncleanEpoch() != uncleanEpoch;
    }

    boolean isDone() {
        return isRetired() || (isAcknowledged && (!isTransactional || sequence == 0));
    }

    void write() {
        if (!isAcknowledged) {
            return;
        }
        if (isTransactional && sequence > 0 && stage.oneIn(4)) {
            finish();
            return;
        }
        write(1 + stage.random.nextInt(4));
    }

    void write(int records) {
        writer.reset().producer(producerId, epoch, sequence);
        if (isTransactional) {
            writer.transactional();
        }
        long value = producerId << 32 | written;
        for (int left = records; left > 0; left--, sequence++) {
            int bytes = stage.oneIn(60) ? 900 : Long.BYTES + stage.random.nextInt(20);
            // Not in order, so that the newest record can be an uploaded one.
            long shiftMs =
                    stage.oneIn(150) ? stage.random.nextInt(4_000) : -stage.random.nextInt(50);
            writer.append(
                    stage.clock.nowMs() + shiftMs,
                    null,
                    ByteBuffer.allocate(bytes).putLong(producerId << 32 | written++).array(),
                    List.of());
        }
        begin(
                new Batch(
                        writer.build(),
                        isTransactional ? AppendOrigin.CONFIRMED_CLIENT : AppendOrigin.CLIENT,
                        value));
    }

    /** Ends the open transaction, if any. */
    void finish() {
        if (isAcknowledged && isTransactional && sequence > 0) {
            begin(marker(epoch++));
            sequence = 0;
        }
    }

    private Batch marker(short ofEpoch) {
        var marker = new TransactionMarker(!aborts(producerId, ofEpoch), 0);
        return new Batch(
                marker.batch(producerId, ofEpoch, stage.clock.nowMs()), AppendOrigin.MARKER, -1);
    }

    /** Ends a transaction that an unclean election has left open, as an operator would. */
    void endIfHanging(Partition leader, ActiveProducer producer) {
        if (isRetired() && producer.producerId() == producerId && producer.txnFirstOffset() >= 0) {
            append(leader, marker((short) producer.epoch()), _ -> {});
        }
    }

    private void begin(Batch batch) {
        last = batch;
        isAcknowledged = false;
        retry(batch);
    }

    private void retry(Batch batch) {
        if (last == batch && !isAcknowledged && !isRetired()) {
            send(batch);
            stage.between(100, TIMEOUT_MS, () -> retry(batch));
        }
    }

    void repeatLastBatch() {
        if (last != null && isAcknowledged && !isTransactional) {
            begin(new Batch(last.bytes, last.origin, last.value));
        }
    }

    private void send(Batch batch) {
        stage.toLeader(
                model,
                leader -> {
                    if (last == batch && !isRetired()) {
                        append(
                                leader,
                                batch,
                                result -> {
                                    PartitionView view = leader.view();
                                    stage.next(() -> {
                                        if (view != null
                                                && view.leaderEpoch() >= uncleanEpoch
                                                && !isRetired()) {
                                            onResult(batch, view, result);
                                        }
                                    });
                                });
                    }
                });
    }

    private void append(Partition leader, Batch batch, Consumer<AppendResult> onResult) {
        ByteBuffer sent =
                ByteBuffer.allocate(batch.bytes.remaining()).put(batch.bytes.duplicate()).flip();
        leader.append(
                new PendingAppend(
                        new AppendRequest(sent, batch.origin),
                        Acks.ALL,
                        stage.clock.nanoTime() + TIMEOUT_MS * Stage.MS,
                        () -> {},
                        onResult));
    }

    private void onResult(Batch batch, PartitionView view, AppendResult result) {
        switch (result) {
            case AppendResult.Appended appended -> {
                Entry stored = model.entry(appended.firstOffset());
                if (batch.value >= 0 && (stored == null || stored.value() != batch.value)) {
                    throw new Violation(
                            "%s acknowledged value %d at offset %d, which has %s",
                            model, batch.value, appended.firstOffset(), stored);
                }
                if (appended.isDuplicate() && appended.lastOffset() < view.log().logStartOffset()) {
                    stage.mark(TierPath.RETRY_OF_UPLOADED_BATCH);
                }
                isAcknowledged |= last == batch;
            }
            case AppendResult.Rejected rejected -> {
                if (last == batch
                        && !TRANSIENT.contains(rejected.rejected().reason())
                        && view.leaderEpoch() == model.assigned().leaderEpoch()) {
                    throw new Violation(
                            "%s rejects a valid batch: %s", model.id, rejected.rejected());
                }
            }
        }
    }
}
