package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.KeyHash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Appends claims and their outcomes to one partition of idempotency keys, in order and one batch at
 * a time. Outcomes are retried until they are written; a repeated one does no harm. Owned by the
 * loop.
 */
final class KeyLogWriter {

    /** No response waits for an outcome, so it waits this long for a claim to share its commit. */
    private static final int LINGER_MS = 5;

    private static final Backoff BACKOFF = new Backoff(10, 200);

    private final TransactionPorts ports;
    private final PartitionWriter writer;
    private final TopicPartition partition;
    private final OnAppended onAppended;
    private final Deque<Item> waiting = new ArrayDeque<>();
    private int waitingClaims;
    private boolean isSending;
    private boolean isScheduled;
    private boolean isClosed;
    private int failures;
    private @Nullable Rejection failure;

    /** Receives the offsets of a batch, before the writers of its records do. */
    @FunctionalInterface
    interface OnAppended {
        void accept(long firstOffset, long endOffset);
    }

    /**
     * @param onFailure null for a record that is retried
     */
    private record Item(
            NewRecord record, LongConsumer onWritten, @Nullable Consumer<Rejection> onFailure) {}

    KeyLogWriter(
            TransactionPorts ports,
            PartitionWriter writer,
            TopicPartition partition,
            OnAppended onAppended) {
        this.ports = ports;
        this.writer = writer;
        this.partition = partition;
        this.onAppended = onAppended;
    }

    /**
     * Why outcomes cannot be written at present, or null. Further claims would only add to them.
     */
    @Nullable Rejection failure() {
        return failure;
    }

    /** A claim that fails may still be in the log, and must be ended. */
    void begin(Claim claim, LongConsumer onWritten, Consumer<Rejection> onFailure) {
        waiting.add(new Item(claim.record(partition.partition()), onWritten, onFailure));
        if (waitingClaims++ == 0) {
            // The claims for other partitions in this iteration join it.
            ports.loop().whenIdle(this::sendClaims);
        }
    }

    /**
     * Writes the entries of the claim's keys, and then its tombstone.
     *
     * @param entries none if the claim's batch will never be in its partition
     * @param onEntry receives each key with the offset of its entry
     */
    void end(
            Claim claim, List<KeyEntry> entries, ObjLongConsumer<KeyHash> onEntry, Runnable onEnd) {
        long nowMs = ports.clock().nowMs();
        for (KeyEntry entry : entries) {
            NewRecord record = entry.record(partition.partition(), nowMs);
            waiting.add(new Item(record, offset -> onEntry.accept(entry.key(), offset), null));
        }
        waiting.add(
                new Item(claim.tombstone(partition.partition(), nowMs), _ -> onEnd.run(), null));
        sendAfter(LINGER_MS);
    }

    /** Outcomes get one more attempt. The next owner resolves the claims that remain open. */
    void close() {
        isClosed = true;
        send();
    }

    private void sendAfter(long delayMs) {
        if (!isScheduled) {
            isScheduled = true;
            ports.loop()
                    .schedule(
                            delayMs,
                            () -> {
                                isScheduled = false;
                                send();
                            });
        }
    }

    private void sendClaims() {
        if (waitingClaims > 0) {
            send();
        }
    }

    private void send() {
        if (isSending || waiting.isEmpty()) {
            return;
        }
        var batch =
                new BatchWriter(
                        Compression.NONE, ports.batchBytesMax().applyAsInt(partition.topic()));
        List<Item> sent = new ArrayList<>();
        while (!waiting.isEmpty() && append(batch, waiting.element().record())) {
            Item item = waiting.remove();
            waitingClaims -= item.onFailure() == null ? 0 : 1;
            sent.add(item);
        }
        isSending = true;
        writer.produce(partition, batch.build(), ProduceAcks.ALL, ports.limits().requestTimeoutMs())
                .thenAccept(response -> ports.loop().execute(() -> onResponse(sent, response)));
    }

    private static boolean append(BatchWriter batch, NewRecord record) {
        return batch.append(record.timestampMs(), record.key(), record.value(), record.headers());
    }

    private void onResponse(List<Item> sent, CallResult<Produced> response) {
        isSending = false;
        response.accept(at -> onWritten(sent, at.baseOffset()), why -> onFailure(sent, why));
    }

    private void onWritten(List<Item> sent, long firstOffset) {
        failure = null;
        failures = 0;
        onAppended.accept(firstOffset, firstOffset + sent.size());
        for (int i = 0; i < sent.size(); i++) {
            sent.get(i).onWritten().accept(firstOffset + i);
        }
        sendClaims();
        if (!waiting.isEmpty()) {
            sendAfter(LINGER_MS);
        }
    }

    private void onFailure(List<Item> sent, Rejection why) {
        List<Item> all = new ArrayList<>(sent);
        all.addAll(waiting);
        waiting.clear();
        waitingClaims = 0;
        failure = why;
        if (!isClosed) {
            all.stream().filter(item -> item.onFailure() == null).forEach(waiting::add);
            sendAfter(BACKOFF.delayMs(++failures));
        }
        for (Item item : all) {
            if (item.onFailure() != null) {
                item.onFailure().accept(why);
            }
        }
    }
}
