package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.segment.IndexFile.Entries;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A sparse index from offsets to byte positions in the segment, with one entry per {@code
 * index.interval.bytes}. A lookup returns a position at or before the requested batch, from which
 * to scan.
 *
 * <pre>
 * 0  base offset of a batch, relative to the segment's  int32
 * 4  byte position of that batch                         int32
 * </pre>
 *
 * Both columns strictly increase. Crash safety: see {@link IndexFile}.
 */
public final class OffsetIndex {

    static final int ENTRY_BYTES = 8;

    private final IndexFile file;
    private final long segmentBaseOffset;

    OffsetIndex(SegmentFile file, long segmentBaseOffset) {
        this.file = new IndexFile(file, ENTRY_BYTES);
        this.segmentBaseOffset = segmentBaseOffset;
    }

    public IndexFile file() {
        return file;
    }

    /** Adds an entry, unless its offset is not above the last one. */
    void append(long batchBaseOffset, long position) throws IOException {
        Entries entries = file.entries();
        if (entries.count() == 0 || batchBaseOffset > offsetAt(entries, entries.count() - 1)) {
            file.append(
                    ByteBuffer.allocate(ENTRY_BYTES)
                            .putInt((int) (batchBaseOffset - segmentBaseOffset))
                            .putInt((int) position));
        }
    }

    /** The byte position of the last indexed batch that starts at or before the offset, or 0. */
    long positionAtOrBefore(long offset) throws IOException {
        Entries entries = file.entries();
        int slot = lastAtOrBefore(entries, offset);
        return slot < 0 ? 0 : positionAt(entries, slot);
    }

    /** The byte position of the last indexed batch at or before that byte, or 0. */
    long positionAtOrBeforeByte(long bytePosition) throws IOException {
        Entries entries = file.entries();
        int slot = lastAtOrBeforeByte(entries, bytePosition);
        return slot < 0 ? 0 : positionAt(entries, slot);
    }

    /** The offset of the first indexed batch that starts at or after that byte, or -1. */
    long offsetAtOrAfterByte(long bytePosition) throws IOException {
        Entries entries = file.entries();
        int slot = lastAtOrBeforeByte(entries, bytePosition - 1) + 1;
        return slot < entries.count() ? offsetAt(entries, slot) : -1;
    }

    private static int lastAtOrBeforeByte(Entries entries, long bytePosition) throws IOException {
        return entries.last(slot -> positionAt(entries, slot) <= bytePosition);
    }

    private int lastAtOrBefore(Entries entries, long offset) throws IOException {
        return entries.last(slot -> offsetAt(entries, slot) <= offset);
    }

    private long offsetAt(Entries entries, int slot) throws IOException {
        return segmentBaseOffset + entries.intAt(slot, 0);
    }

    private static long positionAt(Entries entries, int slot) throws IOException {
        return entries.intAt(slot, 4);
    }

    public int entryCount() throws IOException {
        return file.entryCount();
    }

    /** Removes the entries of batches that start at or after the offset. */
    void truncateTo(long offset) throws IOException {
        file.truncateTo(lastAtOrBefore(file.entries(), offset - 1) + 1);
    }

    void clear() throws IOException {
        file.truncateTo(0);
    }

    /** Validates all entries for a segment of that size, and returns the fault or null. */
    public @Nullable String findFault(long segmentBytes) throws IOException {
        Entries entries = file.entries();
        int count = entries.count();
        long lastOffset = segmentBaseOffset - 1;
        long lastPosition = -1;
        for (int slot = 0; slot < count; slot++) {
            long offset = offsetAt(entries, slot);
            long position = positionAt(entries, slot);
            if (offset <= lastOffset || position <= lastPosition || position >= segmentBytes) {
                return "entry "
                        + slot
                        + " of "
                        + count
                        + " is out of order or beyond the end of the log";
            }
            lastOffset = offset;
            lastPosition = position;
        }
        return null;
    }
}
