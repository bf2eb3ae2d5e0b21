package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.segment.IndexFile.Entries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The transactions aborted by the markers of one segment, in Kafka's format. A segment without any
 * has no such file.
 *
 * <pre>
 *  0  version             int16  0
 *  2  producer id         int64
 * 10  first offset        int64  of its first record, possibly in an earlier segment
 * 18  last offset         int64  of its marker
 * 26  last stable offset  int64  no transaction that ended later has a record before it
 * </pre>
 *
 * The last offset strictly increases, and the last stable offset never decreases. Unlike the other
 * indexes, this one must be complete. Crash safety: if a segment is not completely durable, its
 * entries are ignored and recomputed from its batches ({@code ProducerRecovery}).
 */
public final class AbortedIndex {

    static final int ENTRY_BYTES = 34;

    private static final short VERSION = 0;
    private static final int PRODUCER_AT = 2;
    private static final int FIRST_AT = 10;
    private static final int LAST_AT = 18;
    private static final int STABLE_AT = 26;

    private final IndexFile file;

    AbortedIndex(SegmentFile file) {
        this.file = new IndexFile(file, ENTRY_BYTES);
    }

    public IndexFile file() {
        return file;
    }

    /** Adds an entry, even on a full disk. */
    public void append(AbortedTransaction aborted) throws IOException {
        file.append(
                ByteBuffer.allocate(ENTRY_BYTES)
                        .putShort(VERSION)
                        .putLong(aborted.producerId())
                        .putLong(aborted.firstOffset())
                        .putLong(aborted.lastOffset())
                        .putLong(aborted.lastStableOffset()));
    }

    public void copyTo(AbortedIndex target) throws IOException {
        Entries entries = file.entries();
        for (int slot = 0; slot < entries.count(); slot++) {
            target.append(
                    new AbortedTransaction(
                            entries.longAt(slot, PRODUCER_AT),
                            entries.longAt(slot, FIRST_AT),
                            entries.longAt(slot, LAST_AT),
                            entries.longAt(slot, STABLE_AT)));
        }
    }

    /**
     * Finds the transactions with records in the offset range; the end is exclusive.
     *
     * @return true if no later segment can contain more of them
     */
    public boolean find(long fromOffset, long upToOffset, List<AbortedTransaction> found)
            throws IOException {
        Entries entries = file.entries();
        int count = entries.count();
        for (int slot = slotOf(entries, fromOffset); slot < count; slot++) {

            long firstOffset = entries.longAt(slot, FIRST_AT);
            long stableOffset = entries.longAt(slot, STABLE_AT);
            if (firstOffset < upToOffset) {
                found.add(
                        new AbortedTransaction(
                                entries.longAt(slot, PRODUCER_AT),
                                firstOffset,
                                entries.longAt(slot, LAST_AT),
                                stableOffset));
            }
            if (stableOffset >= upToOffset) {
                return true;
            }
        }
        return false;
    }

    /** The slot of the first entry whose marker is at or after the offset, or the count. */
    private static int slotOf(Entries entries, long offset) throws IOException {
        return entries.last(slot -> entries.longAt(slot, LAST_AT) < offset) + 1;
    }

    /** Whether it holds only whole, ordered entries with markers between the offsets. */
    boolean isWellFormed(long baseOffset, long endOffset) throws IOException {
        Entries entries = file.entries();
        int count = entries.count();
        long previous = baseOffset - 1;
        for (int slot = 0; slot < count; slot++) {
            long lastOffset = entries.longAt(slot, LAST_AT);
            boolean isValid =
                    entries.shortAt(slot, 0) == VERSION
                            && previous < lastOffset
                            && lastOffset < endOffset
                            && entries.longAt(slot, FIRST_AT) < lastOffset
                            && entries.longAt(slot, STABLE_AT) <= lastOffset + 1;
            if (!isValid) {
                return false;
            }
            previous = lastOffset;
        }
        return !file.isMalformed();
    }

    /** Removes the entries of markers at or after the offset. */
    void truncateTo(long offset) throws IOException {
        file.truncateTo(slotOf(file.entries(), offset));
    }

    /** Removes the newest entries, whose markers could not be written. */
    public void undo(int count) throws IOException {
        file.uncountFrom(file.entryCount() - count);
    }

    public void clear() throws IOException {
        file.truncateTo(0);
    }
}
