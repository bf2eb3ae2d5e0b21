package io.taffrail.simulation.cluster;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads the simulation's records from a log. */
public final class LogReading {

    private static final int BYTES_MAX = 1 << 16;

    private LogReading() {}

    /** Receives one record at a time. */
    interface Visitor {
        void visit(long offset, long value, int leaderEpoch);
    }

    /**
     * Visits the records in a range of offsets, which need not end at a batch boundary.
     *
     * @throws DamagedLogException if a record is damaged
     * @throws Violation if a record is missing that compaction cannot have removed
     */
    static void forEach(LogView log, long from, long upTo, Visitor visitor)
            throws DamagedLogException {
        long next = from;
        try (var reader = new BatchReader(BYTES_MAX, BYTES_MAX)) {
            while (next < upTo) {
                if (!(log.read(next, BYTES_MAX, log.endOffset(), true) instanceof LogSlice slice)
                        || slice.file() == null) {
                    throw new Violation(
                            "nothing to read at offset %d of a log that ends at %d",
                            next, log.endOffset());
                }
                ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
                slice.file().read(bytes, slice.position());
                bytes.flip();
                long before = next;
                next = visitBatches(bytes, before, upTo, reader, visitor);
                if (next == before) {
                    throw new Violation("what is read at offset %d is another record", next);
                }
            }
        } catch (DamagedLogException e) {
            throw e;
        } catch (IOException | CorruptBatchException e) {
            throw new Violation("a log is unreadable at offset %d: %s", next, e);
        }
    }

    /** In a compacted topic the value is stored in a header, because a tombstone has no value. */
    public static long valueOf(BatchReader reader) throws CorruptBatchException {
        ByteBuffer value = reader.value();
        long[] found = {value == null ? -1 : value.getLong(value.position())};
        reader.forEachHeader((name, bytes) -> {
            if (bytes != null) {
                found[0] = bytes.getLong(bytes.position());
            }
        });
        return found[0];
    }

    private static long visitBatches(
            ByteBuffer bytes, long from, long upTo, BatchReader reader, Visitor visitor)
            throws CorruptBatchException {
        long next = from;
        for (int at = 0; at < bytes.limit() && next < upTo; at += reader.header().sizeInBytes()) {
            reader.open(bytes, at);
            int epoch = reader.header().partitionLeaderEpoch();
            boolean isSparse = reader.header().recordCount() <= reader.header().lastOffsetDelta();
            while (reader.next() && next < upTo) {
                if (reader.offset() == next || isSparse && reader.offset() > next) {
                    visitor.visit(reader.offset(), valueOf(reader), epoch);
                    next = reader.offset() + 1;
                }
            }
            if (isSparse && reader.header().baseOffset() <= next) {
                next = Math.max(next, reader.header().nextOffset());
            }
        }
        return next;
    }
}
