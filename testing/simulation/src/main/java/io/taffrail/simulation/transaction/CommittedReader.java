package io.taffrail.simulation.transaction;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.TransactionMarker;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.Violation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads a partition from its current leader, as a {@code read_committed} consumer does. The outcome
 * of each transaction comes from the marker that follows it in the log.
 */
final class CommittedReader {

    private static final int BYTES_MAX = 1 << 20;

    private final String topic;
    private final int partition;
    private final TransactionLedger ledger;
    private final List<Batch> batches = new ArrayList<>();
    private int visibleBatches;
    private long scannedTo;
    private long visibleEnd;
    private int epoch = -1;
    private boolean isAtEnd;

    /**
     * @param marker the marker of a control batch, or null
     */
    private record Batch(
            long baseOffset,
            long nextOffset,
            long producerId,
            @Nullable TransactionMarker marker,
            List<Long> values) {}

    CommittedReader(String topic, int partition, TransactionLedger ledger) {
        this.topic = topic;
        this.partition = partition;
        this.ledger = ledger;
    }

    /** Whether the reader has seen all records and no transaction is open. */
    boolean isAtEnd() {
        return isAtEnd;
    }

    /** Reads new records, if the partition has a leader. */
    void read(List<SimBroker> brokers) {
        PartitionView view = leader(brokers);
        isAtEnd = false;
        if (view == null) {
            return;
        }
        epoch = view.leaderEpoch();
        long stable = view.lastStableOffset();
        if (stable < visibleEnd) {
            throw new Violation(
                    "the last stable offset of partition %d goes back from %d to %d in epoch %d",
                    partition, visibleEnd, stable, epoch);
        }
        scan(view.log(), view.highWatermark());
        while (visibleBatches < batches.size()
                && batches.get(visibleBatches).nextOffset() <= stable) {
            deliver(visibleBatches);
            visibleBatches++;
        }
        visibleEnd = stable;
        isAtEnd = stable == view.highWatermark() && stable == view.log().endOffset();
    }

    private @Nullable PartitionView leader(List<SimBroker> brokers) {
        PartitionView newest = null;
        for (SimBroker broker : brokers) {
            SimBrokerIncarnation incarnation = broker.incarnation();
            Partitions here = incarnation == null ? null : incarnation.partitions();
            Partition found = here == null ? null : here.find(topic, partition);
            PartitionView view = found == null ? null : found.view();
            if (view != null && isServing(view)) {
                newest =
                        newest == null || view.leaderEpoch() > newest.leaderEpoch() ? view : newest;
            }
        }
        return newest;
    }

    private boolean isServing(PartitionView view) {
        return view.isLeader()
                && view.isHighWatermarkCurrent()
                && !view.isIsolated()
                && view.leaderEpoch() >= epoch;
    }

    private void deliver(int index) {
        Batch batch = batches.get(index);
        if (batch.marker() != null) {
            return;
        }
        for (Batch later : batches.subList(index, batches.size())) {
            TransactionMarker marker = later.marker();
            if (marker != null && later.producerId() == batch.producerId()) {
                if (marker.isCommit()) {
                    batch.values()
                            .forEach(each -> ledger.onSeen(each, partition, batch.baseOffset()));
                }
                return;
            }
        }
        throw new Violation(
                "partition %d shows offset %d to readers of committed records, and its transaction has no end",
                partition, batch.baseOffset());
    }

    private void scan(LogView log, long upTo) {
        try (var reader = new BatchReader(BYTES_MAX, BYTES_MAX)) {
            while (scannedTo < upTo) {
                if (!(log.read(scannedTo, BYTES_MAX, upTo, true) instanceof LogSlice slice)
                        || slice.file() == null) {
                    throw new Violation(
                            "partition %d has nothing at offset %d", partition, scannedTo);
                }
                ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
                slice.file().read(bytes, slice.position());
                bytes.flip();
                take(bytes, reader);
            }
        } catch (IOException | CorruptBatchException e) {
            throw new Violation(
                    "partition %d is unreadable at offset %d: %s", partition, scannedTo, e);
        }
    }

    private void take(ByteBuffer bytes, BatchReader reader) throws CorruptBatchException {
        var header = new BatchHeader();
        for (int at = 0; at < bytes.limit(); at += header.sizeInBytes()) {
            header.wrap(bytes, at);
            if (header.nextOffset() <= scannedTo) {
                continue;
            }
            List<Long> values = new ArrayList<>();
            if (!header.isControl()) {
                reader.open(bytes, at);
                while (reader.next()) {
                    ByteBuffer value = Objects.requireNonNull(reader.value());
                    values.add(value.getLong(value.position()));
                }
            }
            batches.add(
                    new Batch(
                            header.baseOffset(),
                            header.nextOffset(),
                            header.producerId(),
                            header.isControl() ? TransactionMarker.in(bytes, at) : null,
                            values));
            scannedTo = header.nextOffset();
        }
    }

    @Override
    public String toString() {
        return "%d: read to %d of %d in epoch %d"
                .formatted(partition, visibleEnd, scannedTo, epoch);
    }
}
