package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.segment.IndexFile.Entries;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An index from timestamps to the offset at which to start searching. An entry means that no record
 * up to and including its offset is newer than its timestamp.
 *
 * <pre>
 * 0  largest timestamp so far                              int64
 * 8  offset of its record, relative to the segment's base  int32
 * </pre>
 *
 * Both columns increase. The last entry of a sealed segment is its newest record. Crash safety: see
 * {@link IndexFile}.
 */
public final class TimeIndex {

    public static final int ENTRY_BYTES = 12;

    private final IndexFile file;
    private final long segmentBaseOffset;

    TimeIndex(SegmentFile file, long segmentBaseOffset) {
        this.file = new IndexFile(file, ENTRY_BYTES);
        this.segmentBaseOffset = segmentBaseOffset;
    }

    public IndexFile file() {
        return file;
    }

    /** Adds an entry, unless the timestamp is not newer than the last. */
    void append(long timestamp, long offset) throws IOException {
        if (timestamp > lastTimestamp()) {
            file.append(
                    ByteBuffer.allocate(ENTRY_BYTES)
                            .putLong(timestamp)
                            .putInt((int) (offset - segmentBaseOffset)));
        }
    }

    public int entryCount() throws IOException {
        return file.entryCount();
    }

    /** The timestamp of the last entry, or -1. */
    public long lastTimestamp() throws IOException {
        Entries entries = file.entries();
        int count = entries.count();
        return count == 0 ? -1 : timestampAt(entries, count - 1);
    }

    /** The offset of the last entry, or the segment's base. */
    public long lastOffset() throws IOException {
        Entries entries = file.entries();
        int count = entries.count();
        return count == 0 ? segmentBaseOffset : offsetAt(entries, count - 1);
    }

    /** An offset before which every record is older than the timestamp. */
    public long offsetToScanFrom(long timestamp) throws IOException {
        Entries entries = file.entries();
        int high = entries.last(slot -> timestampAt(entries, slot) < timestamp);
        return high < 0 ? segmentBaseOffset : offsetAt(entries, high);
    }

    private static long timestampAt(Entries entries, int slot) throws IOException {
        return entries.longAt(slot, 0);
    }

    private long offsetAt(Entries entries, int slot) throws IOException {
        return segmentBaseOffset + entries.intAt(slot, 8);
    }

    /** Removes the entries of records at or after the offset. */
    void truncateTo(long offset) throws IOException {
        Entries entries = file.entries();
        int count = entries.count();
        while (count > 0 && offsetAt(entries, count - 1) >= offset) {
            count--;
        }
        file.truncateTo(count);
    }

    void clear() throws IOException {
        file.truncateTo(0);
    }

    /**
     * Validates the entries for a segment that ends at that offset, and returns the fault or null.
     */
    public @Nullable String findFault(long endOffset) throws IOException {
        Entries entries = file.entries();
        int count = entries.count();
        long lastTimestamp = Long.MIN_VALUE;
        long lastOffset = segmentBaseOffset - 1;
        for (int slot = 0; slot < count; slot++) {
            long timestamp = timestampAt(entries, slot);
            long offset = offsetAt(entries, slot);
            if (timestamp <= lastTimestamp || offset <= lastOffset || offset >= endOffset) {
                return "entry "
                        + slot
                        + " of "
                        + count
                        + " is out of order or beyond the end of the log";
            }
            lastTimestamp = timestamp;
            lastOffset = offset;
        }
        return null;
    }
}
