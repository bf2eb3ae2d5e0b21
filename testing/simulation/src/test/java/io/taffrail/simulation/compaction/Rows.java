package io.taffrail.simulation.compaction;

import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.TransactionMarker;
import io.taffrail.simulation.cluster.AbortedFilter;
import io.taffrail.simulation.cluster.Violation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a log from its start to its end. */
final class Rows {

    private static final int BYTES_MAX = 1 << 16;

    private Rows() {}

    /**
     * Reads like a read_committed consumer, which continues after the last offset of each batch.
     */
    static List<Row> consumed(LogView log, int maxBytes) throws IOException {
        var rows = new ArrayList<Row>();
        long next = log.logStartOffset();
        long end = stableOffset(log);
        while (next < end) {
            ReadResult found = log.readRecords(next, maxBytes, end, true);
            ByteBuffer batches = bytes(found);
            var filter = new AbortedFilter(log.abortedIn((LogSlice) found, end));
            long before = next;
            next = Math.max(next, add(batches, next, filter, rows));
            require(next > before, "a consumer does not get on from offset " + before);
        }
        return rows;
    }

    static long stableOffset(LogView log) {
        long open = log.firstOpenTransactionOffset();
        return open < 0 ? log.endOffset() : Math.max(open, log.logStartOffset());
    }

    /**
     * After compaction, no marker remains without a record of its transaction unless it is waiting
     * for its delete horizon: the last record may just have been removed.
     */
    static void checkMarkers(LogView log, long beforeOffset) throws IOException {
        var producers = new HashSet<Long>();
        var header = new BatchHeader();
        for (ByteBuffer batches : replicated(log, BYTES_MAX)) {
            for (int at = 0; at < batches.limit(); at += header.sizeInBytes()) {
                header.wrap(batches, at);
                if (header.isControl()) {
                    TransactionMarker marker = TransactionMarker.in(batches, at);
                    boolean waits =
                            header.hasDeleteHorizon() && marker != null && marker.isCommit();
                    boolean isNeeded = producers.remove(header.producerId());
                    require(
                            isNeeded || waits || header.baseOffset() >= beforeOffset,
                            "the marker at offset " + header.baseOffset() + " ends nothing");
                } else if (header.isTransactional() && header.recordCount() > 0) {
                    producers.add(header.producerId());
                }
            }
        }
    }

    /** Reads like a follower, which must get every offset in exactly one batch. */
    static List<ByteBuffer> replicated(LogView log, int maxBytes) throws IOException {
        var fetched = new ArrayList<ByteBuffer>();
        long next = log.logStartOffset();
        var header = new BatchHeader();
        while (next < log.endOffset()) {
            ByteBuffer batches = bytes(log.read(next, maxBytes, log.endOffset(), true));
            for (int at = 0; at < batches.limit(); at += header.sizeInBytes()) {
                header.wrap(batches, at);
                boolean isNext =
                        header.baseOffset() == next
                                || at == 0 && fetched.isEmpty() && header.baseOffset() < next;
                require(isNext, "offset " + next + " is followed by " + header);
                next = header.nextOffset();
            }
            fetched.add(batches);
        }
        return fetched;
    }

    private static ByteBuffer bytes(ReadResult result) throws IOException {
        if (result instanceof LogSlice slice && slice.file() != null) {
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
            slice.file().read(bytes, slice.position());
            return bytes.flip();
        }
        throw new Violation("nothing to read: " + result);
    }

    private static long add(ByteBuffer batches, long from, AbortedFilter filter, List<Row> rows) {
        long next = from;
        try (var reader = new BatchReader(BYTES_MAX, BYTES_MAX)) {
            for (int at = 0; at < batches.limit(); at += reader.header().sizeInBytes()) {
                reader.open(batches, at);
                boolean isShown = filter.isVisible(batches, at);
                while (reader.next()) {
                    if (isShown && reader.offset() >= from) {
                        rows.add(row(reader));
                    }
                }
                next = reader.header().nextOffset();
            }
        } catch (CorruptBatchException e) {
            throw new Violation("a batch cannot be decompressed: %s", e);
        }
        return next;
    }

    private static Row row(BatchReader reader) throws CorruptBatchException {
        var rest = new StringBuilder();
        reader.forEachHeader((name, value) ->
                rest.append(text(name)).append('=').append(text(value)).append(';'));
        return new Row(
                reader.offset(),
                String.valueOf(text(reader.key())),
                text(reader.value()),
                reader.timestamp(),
                rest.toString());
    }

    private static @Nullable String text(@Nullable ByteBuffer bytes) {
        return bytes == null ? null : StandardCharsets.UTF_8.decode(bytes).toString();
    }

    static void require(boolean isTrue, String violation) {
        if (!isTrue) {
            throw new Violation(violation);
        }
    }
}
