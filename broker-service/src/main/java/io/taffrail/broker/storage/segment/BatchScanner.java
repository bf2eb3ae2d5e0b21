package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the batch headers of a log file. It reads in chunks, so that a run of small batches
 * costs one system call. Every header is validated, and an implausible one ends the scan with a
 * fault.
 */
public final class BatchScanner {

    private static final int CHUNK_BYTES = 4096;

    private final ReadableFile file;
    private final long endPosition;
    private final BatchHeader header = new BatchHeader();
    private final ByteBuffer chunk;
    private long chunkPosition;
    private long position;
    private long nextPosition;
    private long offsetMin;
    private @Nullable String fault;
    private boolean isTruncated;

    /**
     * @param offsetMin no batch from here on may start before this offset
     */
    public BatchScanner(ReadableFile file, long startPosition, long endPosition, long offsetMin) {
        this(file, startPosition, endPosition, offsetMin, newChunk());
    }

    /**
     * @param chunk from {@link #newChunk}; an earlier scanner that has it becomes invalid
     */
    BatchScanner(
            ReadableFile file,
            long startPosition,
            long endPosition,
            long offsetMin,
            ByteBuffer chunk) {
        this.chunk = chunk;
        this.file = file;
        this.endPosition = endPosition;
        this.nextPosition = startPosition;
        this.offsetMin = offsetMin;
        chunk.limit(0);
    }

    public static ByteBuffer newChunk() {
        return ByteBuffer.allocate(CHUNK_BYTES);
    }

    /** Moves to the next batch; false at the end of the range or at a fault. */
    public boolean next() throws IOException {
        position = nextPosition;
        long left = endPosition - position;
        if (left <= 0) {
            return false;
        }
        if (left < BatchHeader.SIZE_BYTES) {
            isTruncated = true;
            return faulty("only " + left + " bytes are left, less than a header");
        }
        long at = position - chunkPosition;
        if (at < 0 || at + BatchHeader.SIZE_BYTES > chunk.limit()) {
            // A read beyond the end of the file would cost a second system call.
            chunk.clear().limit((int) Math.min(CHUNK_BYTES, left));
            chunkPosition = position;
            file.read(chunk, position);
            chunk.flip();
            at = 0;
            if (chunk.limit() < BatchHeader.SIZE_BYTES) {
                return faulty("the file ends inside a header");
            }
        }
        header.wrap(chunk, (int) at);
        int length = header.batchLength();
        if (header.magic() != BatchHeader.MAGIC) {
            return faulty("magic " + header.magic() + " is not 2");
        }
        if (length < BatchHeader.SIZE_BYTES - BatchHeader.PREFIX_BYTES
                || length > left - BatchHeader.PREFIX_BYTES) {
            isTruncated = length > 0;
            return faulty("length " + length + " does not match the remaining " + left + " bytes");
        }
        if (header.baseOffset() < offsetMin || header.lastOffsetDelta() < 0) {
            return faulty(
                    "offsets "
                            + header.baseOffset()
                            + " to "
                            + header.lastOffset()
                            + " do not follow "
                            + (offsetMin - 1));
        }
        offsetMin = header.nextOffset();
        nextPosition = position + header.sizeInBytes();
        return true;
    }

    /** Returns to the start position, and keeps the buffered chunk. */
    void rewindTo(long startPosition, long startOffsetMin) {
        nextPosition = startPosition;
        offsetMin = startOffsetMin;
        fault = null;
    }

    private boolean faulty(String what) {
        fault = what;
        return false;
    }

    /** The current batch's header. The buffer does not include its records. */
    public BatchHeader header() {
        return header;
    }

    /**
     * The marker in the current batch, or null when it has none.
     *
     * @throws DamagedLogException when its checksum does not match
     */
    public @Nullable TransactionMarker marker() throws IOException {
        if (!header.isControl()) {
            return null;
        }
        ByteBuffer batch = ByteBuffer.allocate(header.sizeInBytes());
        file.read(batch, position);
        if (!new BatchHeader().wrap(batch.flip(), 0).isCrcValid()) {
            throw new DamagedLogException(
                    file.path(),
                    position,
                    header.baseOffset(),
                    "the marker's checksum does not match");
        }
        return TransactionMarker.in(batch, 0);
    }

    public long position() {
        return position;
    }

    public long nextPosition() {
        return nextPosition;
    }

    /** Why the scan stopped before the end, or null. */
    public @Nullable String fault() {
        return fault;
    }

    /** Whether the fault is that the data ends inside a batch. */
    public boolean isTruncated() {
        return isTruncated;
    }

    /** Throws, with the location, if the scan stopped at a fault. */
    public void throwIfFaulty() throws DamagedLogException {
        if (fault != null) {
            throw new DamagedLogException(file.path(), position, offsetMin, fault);
        }
    }
}
