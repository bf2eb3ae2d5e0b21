package io.taffrail.simulation.compaction;

import static io.taffrail.simulation.compaction.Rows.require;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.protocol.records.TransactionMarker;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Idempotent producers that repeatedly write a few keys. With transactions, the second of the three
 * keeps its epoch across transactions, and the third gets a new epoch for each (KIP-890).
 */
final class KeyedProducers {

    private static final int COUNT = 3;
    private static final int KEYS = 14;

    private final Random random;
    private final boolean hasTransactions;
    private final TransactionModel transactions = new TransactionModel();
    private final Map<Integer, List<Sent>> sent = new HashMap<>();
    private final List<Epoch> epochs = new ArrayList<>();
    private int firstId;

    private record Sent(byte[] batch, short epoch, int records, long lastOffset) {}

    /** An epoch started by the marker at that offset. */
    private record Epoch(int producer, short epoch, long markerOffset) {}

    KeyedProducers(Random random, boolean hasTransactions) {
        this.random = random;
        this.hasTransactions = hasTransactions;
    }

    TransactionModel transactions() {
        return transactions;
    }

    private boolean isTransactional(int producer) {
        return hasTransactions && producer % COUNT > 0;
    }

    private short epochOf(int producer) {
        short epoch = 0;
        for (Epoch each : epochs) {
            epoch = each.producer() == producer ? each.epoch() : epoch;
        }
        return epoch;
    }

    /** Appends a batch and returns its records; empty if the log rejects it. */
    List<Row> append(PartitionLog log, int leaderEpoch, long nowMs) {
        int producer = firstId + random.nextInt(COUNT);
        List<Sent> before = sent.computeIfAbsent(producer, p -> new ArrayList<>());
        long acknowledged = log.view().syncedOffset();
        if (before.stream().filter(each -> each.lastOffset() >= acknowledged).count() >= 4) {
            // Producers have at most five batches in flight, and the oldest may already be on disk.
            return List.of();
        }
        short epoch = epochOf(producer);
        int sequence =
                before.stream().filter(each -> each.epoch() == epoch).mapToInt(Sent::records).sum();
        Compression[] codecs = Compression.values();
        var writer =
                new BatchWriter(codecs[random.nextInt(codecs.length)], 1 << 16)
                        .producer(producer, epoch, sequence);
        if (isTransactional(producer)) {
            writer.transactional();
        }
        var rows = new ArrayList<Row>();
        int count = 1 + random.nextInt(5);
        for (int i = 0; i < count; i++) {
            String key = "k" + random.nextInt(KEYS);
            String value =
                    random.nextInt(5) == 0 ? null : "v" + random.nextInt(1 << random.nextInt(30));
            String header = random.nextInt(3) == 0 ? "h" + random.nextInt(9) : null;
            writer.append(
                    nowMs + i,
                    bytes(key),
                    bytes(value),
                    header == null ? List.of() : List.of(new RecordHeader(header, bytes("x"))));
            rows.add(new Row(i, key, value, nowMs + i, header == null ? "" : header + "=x;"));
        }
        ByteBuffer batch = writer.build();
        byte[] again = new byte[batch.remaining()];
        batch.get(0, again);
        var result =
                log.append(
                        new AppendRequest(batch, AppendOrigin.CONFIRMED_CLIENT),
                        leaderEpoch,
                        nowMs);
        if (!(result instanceof Appended appended)) {
            return List.of();
        }
        require(!appended.isDuplicate(), "a new batch was taken for a duplicate");
        before.add(new Sent(again, epoch, count, appended.lastOffset()));
        if (isTransactional(producer)) {
            transactions.addBatch(producer, appended.firstOffset(), appended.lastOffset());
        }
        return rows.stream()
                .map(row ->
                        new Row(
                                appended.firstOffset() + row.offset(),
                                row.key(),
                                row.value(),
                                row.timestampMs(),
                                row.rest()))
                .toList();
    }

    /** Ends one transaction, if any is open. */
    void endOne(PartitionLog log, int leaderEpoch, long nowMs) {
        end(log, firstId + random.nextInt(COUNT), random.nextBoolean(), leaderEpoch, nowMs);
    }

    void endAll(PartitionLog log, int leaderEpoch, long nowMs) {
        for (int producer = firstId; producer < firstId + COUNT; producer++) {
            end(log, producer, random.nextBoolean(), leaderEpoch, nowMs);
        }
    }

    private void end(
            PartitionLog log, int producer, boolean isCommit, int leaderEpoch, long nowMs) {
        if (!isTransactional(producer) || !transactions.isOpen(producer)) {
            return;
        }
        boolean isNextEpoch = producer % COUNT == 2;
        short epoch = (short) (epochOf(producer) + (isNextEpoch ? 1 : 0));
        var request =
                new AppendRequest(
                        new TransactionMarker(isCommit, 0).batch(producer, epoch, nowMs),
                        isNextEpoch ? AppendOrigin.NEXT_EPOCH_MARKER : AppendOrigin.MARKER);
        if (log.append(request, leaderEpoch, nowMs) instanceof Appended appended) {
            require(!appended.isDuplicate(), "an open transaction counts as ended");
            transactions.addMarker(producer, appended.firstOffset(), isCommit);
            epochs.add(new Epoch(producer, epoch, appended.firstOffset()));
        }
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /** Replaces the producers with new ones. */
    void startAnew() {
        firstId += COUNT;
        sent.clear();
    }

    /** Drops the batches beyond the log's new end offset. */
    void recall(long endOffset) {
        sent.values().forEach(all -> all.removeIf(each -> each.lastOffset() >= endOffset));
        epochs.removeIf(each -> each.markerOffset() >= endOffset);
        transactions.cutTo(endOffset);
    }

    /**
     * Resends each producer's last batch, which the log must recognize even if its records were
     * compacted away.
     */
    void checkRetries(PartitionLog log, int leaderEpoch, long nowMs) {
        sent.forEach((producer, all) -> {
            boolean isKnown =
                    !all.isEmpty()
                            && all.getLast().lastOffset() >= log.view().logStartOffset()
                            // A producer with a new epoch has received all its responses.
                            && all.getLast().epoch() == epochOf(producer);
            if (isKnown) {
                checkRetry(
                        all.getLast(),
                        isTransactional(producer) && !transactions.isOpen(producer),
                        log,
                        leaderEpoch,
                        nowMs);
            }
        });
    }

    private static void checkRetry(
            Sent last, boolean isEnded, PartitionLog log, int leaderEpoch, long nowMs) {
        var again = new AppendRequest(ByteBuffer.wrap(last.batch().clone()), AppendOrigin.CLIENT);
        var result = log.append(again, leaderEpoch, nowMs);
        require(
                isEnded
                        ? result instanceof Rejected rejected
                                && rejected.rejected().reason() == ErrorCode.UNKNOWN_PRODUCER_ID
                        : result instanceof Appended appended
                                && appended.isDuplicate()
                                && appended.lastOffset() == last.lastOffset(),
                "a retry of the batch up to offset " + last.lastOffset() + " gave " + result);
    }
}
