package io.taffrail.simulation.operator;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.simulation.cluster.AbortedFilter;
import io.taffrail.simulation.cluster.LogReading;
import io.taffrail.simulation.cluster.Values;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The entry that a consumer reads at one offset.
 *
 * @param value see {@link Values}; 0 for a marker
 */
record LogEntry(long offset, Kind kind, long value) {

    private static final int BYTES_MAX = 1 << 16;

    enum Kind {
        RECORD,
        /** A transactional record. Every transaction in this simulation is aborted. */
        ABORTED,
        MARKER
    }

    ByteBuffer key() {
        return ByteBuffer.wrap(Values.key(value));
    }

    boolean isTombstone() {
        return Values.isTombstone(value);
    }

    /**
     * Reads from an offset to the high watermark.
     *
     * @throws IOException also when a {@code read_committed} consumer would get an aborted record
     */
    static List<LogEntry> read(PartitionView view, long startOffset) throws IOException {
        var entries = new ArrayList<LogEntry>();
        try (var reader = new BatchReader(BYTES_MAX, BYTES_MAX)) {
            for (long next = startOffset; next < view.highWatermark(); ) {
                // The high watermark of a restarted replica may lie inside a batch.
                if (!(view.log().read(next, BYTES_MAX, view.log().endOffset(), true)
                                instanceof LogSlice slice)
                        || slice.file() == null) {
                    throw new IOException("no batch at offset " + next);
                }
                ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
                slice.file().read(bytes, slice.position());
                bytes.flip();
                var filter =
                        new AbortedFilter(view.log().abortedIn(slice, view.lastStableOffset()));
                for (int at = 0; at < bytes.limit(); at += reader.header().sizeInBytes()) {
                    reader.open(bytes, at);
                    BatchHeader batch = reader.header();
                    boolean isStable = batch.nextOffset() <= view.lastStableOffset();
                    boolean isVisible = filter.isVisible(bytes, at) && isStable;
                    addRecords(reader, next, isVisible, entries);
                    next = batch.nextOffset();
                }
            }
        } catch (CorruptBatchException e) {
            throw new IOException(e);
        }
        entries.removeIf(each -> each.offset >= view.highWatermark());
        return entries;
    }

    private static void addRecords(
            BatchReader reader, long startOffset, boolean isVisible, List<LogEntry> entries)
            throws CorruptBatchException, IOException {
        BatchHeader batch = reader.header();
        Kind kind =
                batch.isControl()
                        ? Kind.MARKER
                        : batch.isTransactional() ? Kind.ABORTED : Kind.RECORD;
        while (reader.next()) {
            if (reader.offset() < startOffset) {
                continue;
            }
            if (kind == Kind.ABORTED && isVisible) {
                throw new IOException(
                        "read_committed returns the aborted record at offset " + reader.offset());
            }
            long value = kind == Kind.MARKER ? 0 : LogReading.valueOf(reader);
            entries.add(new LogEntry(reader.offset(), kind, value));
        }
    }

    @Override
    public String toString() {
        return "%s at offset %d"
                .formatted(kind == Kind.MARKER ? "a marker" : Values.describe(value), offset);
    }
}
