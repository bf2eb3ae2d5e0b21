package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads the batches of a closed segment sequentially, in large chunks, and verifies each one. */
public final class SegmentBatches {

    private final Segment segment;
    private final long endPosition;
    private final long batchBytesMax;
    private final BatchHeader header = new BatchHeader();
    private ByteBuffer buffer;

    /** The file position of the start of the buffer. */
    private long bufferPosition;

    private int position;
    private int nextPosition;
    private long nextOffset;
    private long purgedEndOffset;
    private boolean isDamaged;

    /**
     * @param fromOffset reading starts with the batch that contains this offset
     * @param buffer the read buffer, unless a batch needs a larger one
     * @param batchBytesMax the largest batch that fits into the heap
     */
    public SegmentBatches(Segment segment, long fromOffset, ByteBuffer buffer, long batchBytesMax)
            throws IOException {
        this.batchBytesMax = batchBytesMax;
        this.segment = segment;
        this.endPosition = segment.sizeBytes();
        this.buffer = buffer.clear().limit(0);
        this.nextOffset = segment.baseOffset();
        if (fromOffset > segment.baseOffset()) {
            BatchScanner scanner = segment.scanFrom(fromOffset, endPosition);
            do {
                if (!scanner.next()) {
                    scanner.throwIfFaulty();
                    throw damaged(endPosition, "no batch contains offset " + fromOffset);
                }
                nextOffset = scanner.header().nextOffset();
            } while (nextOffset <= fromOffset);
            bufferPosition = scanner.position();
            nextOffset = scanner.header().baseOffset();
        }
    }

    /** From now on, a batch that ends before the offset may be {@link #isDamaged}. */
    public SegmentBatches acceptingDamageBefore(long offset) {
        purgedEndOffset = offset;
        return this;
    }

    /** Whether only the offsets of the current batch can be used. */
    public boolean isDamaged() {
        return isDamaged;
    }

    /** Moves to the next batch; false at the end of the segment. */
    public boolean next() throws IOException {
        long at = bufferPosition + nextPosition;
        if (at >= endPosition) {
            return false;
        }
        position = nextPosition;
        fetch(BatchHeader.SIZE_BYTES);
        header.wrap(buffer, position);
        int sizeBytes = header.sizeInBytes();
        boolean isNext =
                header.magic() == BatchHeader.MAGIC
                        && sizeBytes >= BatchHeader.SIZE_BYTES
                        && sizeBytes <= endPosition - at
                        && header.baseOffset() == nextOffset
                        && header.lastOffsetDelta() >= 0;
        if (!isNext) {
            throw damaged(at, "no batch begins there");
        }
        if (sizeBytes > batchBytesMax) {
            throw tooLarge(at, sizeBytes);
        }
        fetch(sizeBytes);
        header.wrap(buffer, position);
        isDamaged = !header.isCrcValid();
        if (isDamaged && header.nextOffset() > purgedEndOffset) {
            throw damaged(at, "the batch's checksum does not match");
        }
        nextPosition = position + sizeBytes;
        nextOffset = header.nextOffset();
        return true;
    }

    /**
     * Call after the last batch: a file that was truncated between two batches shows no other
     * fault.
     */
    public void requireEndAt(long endOffset) throws IOException {
        if (nextOffset != endOffset) {
            throw damaged(endPosition, "the next segment begins at offset " + endOffset);
        }
    }

    /** Ensures that the buffer holds that many bytes from the position on. */
    private void fetch(int bytes) throws IOException {
        if (buffer.limit() - position >= bytes) {
            return;
        }
        long at = bufferPosition + position;
        if (buffer.capacity() < bytes) {
            buffer = ByteBuffer.allocate(bytes);
        }
        buffer.clear().limit((int) Math.min(buffer.capacity(), endPosition - at));
        segment.file().read(buffer, at);
        buffer.flip();
        bufferPosition = at;
        position = 0;
        if (buffer.limit() < bytes) {
            throw damaged(at, "the file is truncated");
        }
    }

    /** The length itself may be damaged, and a repair would then help. */
    private IOException tooLarge(long at, int sizeBytes) throws IOException {
        if (!new BatchBody().isIntact(segment.file(), at, sizeBytes)) {
            return damaged(at, "the batch's checksum does not match");
        }
        return new IOException(
                "the batch at offset %d has %d bytes, but the heap allows %d: increase TAFFRAIL_HEAP"
                        .formatted(nextOffset, sizeBytes, batchBytesMax));
    }

    private DamagedLogException damaged(long at, String what) throws IOException {
        return new DamagedLogException(segment.file().path(), at, nextOffset, what);
    }

    /** The current batch's header, followed by its records in the buffer. */
    public BatchHeader header() {
        return header;
    }

    /** Holds the whole batch from {@link #position} on, until the next batch is read. */
    public ByteBuffer buffer() {
        return buffer;
    }

    public int position() {
        return position;
    }
}
