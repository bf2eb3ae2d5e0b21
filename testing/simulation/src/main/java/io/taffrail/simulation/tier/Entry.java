package io.taffrail.simulation.tier;

import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.simulation.cluster.LogReading;
import io.taffrail.simulation.cluster.Violation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A record or a transaction marker.
 *
 * @param value unique for each record that a producer creates; -1 for a marker
 * @param isAborted whether its transaction is aborted, or will be
 * @param batchBytes the size of the batch if this is its first record, or else 0
 */
record Entry(
        long offset,
        int leaderEpoch,
        long timestamp,
        long value,
        boolean isAborted,
        int batchBytes) {
    private static final int BYTES_MAX = 1 << 16;

    /** Whether a {@code read_committed} consumer receives it. */
    boolean isCommitted() {
        return value >= 0 && !isAborted;
    }

    /** The entries of the batch at that position. */
    static List<Entry> ofBatch(ByteBuffer batches, int at) {
        var entries = new ArrayList<Entry>();
        try (var reader = new BatchReader(BYTES_MAX, BYTES_MAX)) {
            reader.open(batches, at);
            BatchHeader batch = reader.header();
            while (reader.next()) {
                entries.add(
                        new Entry(
                                reader.offset(),
                                batch.partitionLeaderEpoch(),
                                reader.timestamp(),
                                batch.isControl() ? -1 : LogReading.valueOf(reader),
                                batch.isTransactional()
                                        && TierWriter.aborts(
                                                batch.producerId(), batch.producerEpoch()),
                                entries.isEmpty() ? batch.sizeInBytes() : 0));
            }
        } catch (CorruptBatchException e) {
            throw new Violation("a batch is corrupt: %s", e);
        }
        return entries;
    }

    /** The entries of the whole batches in a range of a local log. */
    static List<Entry> of(LogView log, long startOffset, long endOffset) throws IOException {
        var entries = new ArrayList<Entry>();
        var header = new BatchHeader();
        for (long next = startOffset; next < endOffset; ) {
            if (!(log.read(next, BYTES_MAX, log.endOffset(), true) instanceof LogSlice slice)
                    || slice.file() == null) {
                throw new IOException("no batch at offset " + next);
            }
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
            slice.file().read(bytes, slice.position());
            bytes.flip();
            for (int at = 0;
                    next < endOffset && header.wrapIfComplete(bytes, at);
                    at += header.sizeInBytes()) {
                entries.addAll(ofBatch(bytes, at));
                next = header.nextOffset();
            }
        }
        entries.removeIf(each -> each.offset < startOffset || each.offset >= endOffset);
        return entries;
    }
}
