package io.taffrail.broker.queue;

import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.ReadableLog;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.wire.BatchLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Iterates over the batches of a log view. It reads headers, and records only on request. */
final class BatchCursor {

    private static final int SLICE_BYTES = 1 << 20;
    private static final int WINDOW_BYTES = 16 << 10;
    private static final int SMALL_BATCH_BYTES = 2 << 10;

    /** A batch is read whole, so the loops take turns for large ones. */
    private static final Object LARGE_BATCH_LOCK = new Object();

    final BatchHeader header = new BatchHeader();

    private final ReadableLog log;
    private final long endOffset;
    private final int sliceBytes;
    private @Nullable ReadableFile file;
    private long sliceEnd;
    private long position;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowAt;
    private long requestedOffset;

    BatchCursor(ReadableLog log, long endOffset) {
        this(log, endOffset, SLICE_BYTES);
    }

    /** A cursor that reads nothing ahead. */
    static BatchCursor forOneBatch(ReadableLog log) {
        return new BatchCursor(log, log.endOffset(), 1);
    }

    private BatchCursor(ReadableLog log, long endOffset, int sliceBytes) {
        this.sliceBytes = sliceBytes;
        this.log = log;
        this.endOffset = endOffset;
    }

    /** Returns false if no readable batch contains the offset. */
    boolean moveTo(long offset) throws IOException {
        if (offset >= endOffset) {
            return false;
        }
        if (file != null && offset >= header.baseOffset() && offset <= header.lastOffset()) {
            return true;
        }
        if (file != null
                && offset == header.nextOffset()
                && position + header.sizeInBytes() < sliceEnd) {
            readHeader(
                    position + header.sizeInBytes(),
                    header.sizeInBytes() < SMALL_BATCH_BYTES
                            ? WINDOW_BYTES
                            : BatchHeader.SIZE_BYTES);
            return true;
        }
        requestedOffset = offset;
        if (!(log.read(offset, sliceBytes, endOffset, true) instanceof LogSlice slice)
                || slice.isEmpty()) {
            return false;
        }
        file = slice.file();
        sliceEnd = slice.position() + slice.sizeInBytes();
        window = ByteBuffer.allocate(0);
        readHeader(slice.position(), BatchHeader.SIZE_BYTES);
        return true;
    }

    /** The offset of the last read of the log, which may have failed. */
    long requestedOffset() {
        return requestedOffset;
    }

    /** False if retention or compaction has removed it. */
    boolean hasRecord(long offset) throws IOException {
        if (!moveTo(offset) || header.recordCount() == 0) {
            return false;
        }
        boolean[] isFound = {header.recordCount() > header.lastOffsetDelta()};
        if (!isFound[0]) {
            forEachRecord(record -> isFound[0] |= record.offset() == offset);
        }
        return isFound[0];
    }

    private void readHeader(long at, int aheadBytes) throws IOException {
        if (at < windowAt || at + BatchHeader.SIZE_BYTES > windowAt + window.limit()) {
            window =
                    new QueueDelivery.Region(
                                    Objects.requireNonNull(file),
                                    at,
                                    (int) Math.min(aheadBytes, sliceEnd - at))
                            .read();
            windowAt = at;
        }
        position = at;
        header.wrap(window, (int) (at - windowAt));
        log.onReached(Objects.requireNonNull(file), at + header.sizeInBytes());
    }

    QueueDelivery.Region region() {
        return new QueueDelivery.Region(
                Objects.requireNonNull(file), position, header.sizeInBytes());
    }

    @FunctionalInterface
    interface Visitor {
        void visit(BatchReader record) throws CorruptBatchException;
    }

    void forEachRecord(Visitor visitor) throws IOException {
        if (header.sizeInBytes() <= BatchLimit.ORDINARY_BYTES_MAX) {
            visitAll(visitor);
            return;
        }
        synchronized (LARGE_BATCH_LOCK) {
            visitAll(visitor);
        }
    }

    private void visitAll(Visitor visitor) throws IOException {
        // The batch passed the limits of its topic when it was appended.
        try (var reader = new BatchReader(Integer.MAX_VALUE, Long.MAX_VALUE)) {
            reader.open(region().read(), 0);
            while (reader.next()) {
                visitor.visit(reader);
            }
        } catch (CorruptBatchException e) {
            throw new IOException(header + " cannot be read: " + e.getMessage(), e);
        }
    }
}
