package io.taffrail.broker.storage.segment;

import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;

/**
 * Verifies the batches of a segment: each must match its checksum and start at the offset where the
 * previous one ends. The checksum does not cover the base offset.
 */
public final class BatchVerifier {

    private final Segment segment;
    private final long endPosition;
    private final BatchScanner scanner;
    private final BatchBody body = new BatchBody();
    private long position;
    private long offset;

    /**
     * @param position the position of a batch
     * @param offset that batch's expected base offset, or -1 if unknown
     */
    public BatchVerifier(Segment segment, long position, long offset, long endPosition)
            throws IOException {
        this.segment = segment;
        this.position = position;
        this.offset = offset;
        this.endPosition = endPosition;
        long offsetMin = offset < 0 ? segment.baseOffset() : offset;
        this.scanner = new BatchScanner(segment.file(), position, endPosition, offsetMin);
    }

    /** Advances past the next batch if it is intact; false at the end and at damage. */
    public boolean next() throws IOException {
        if (!scanner.next()) {
            return false;
        }
        BatchHeader header = scanner.header();
        if (!isIntact(header)) {
            return false;
        }
        position = scanner.nextPosition();
        offset = header.nextOffset();
        return true;
    }

    private boolean isIntact(BatchHeader header) throws IOException {
        boolean isNext = offset < 0 || header.baseOffset() == offset;
        return isNext && body.isIntact(segment.file(), position, header.sizeInBytes());
    }

    /** The position up to which all batches are intact. */
    public long position() {
        return position;
    }

    /** The expected base offset of the batch at that position. */
    public long offset() {
        return offset;
    }

    public boolean isAtEnd() {
        return position >= endPosition;
    }
}
