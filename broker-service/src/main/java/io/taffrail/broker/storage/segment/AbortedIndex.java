package io.taffrail.broker.storage.segment;

import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;

/**
 * The transactions that were aborted by the markers of one segment, as Kafka stores them. A segment
 * without any has no such file.
 *
 * <pre>
 *  0  version             int16  0
 *  2  producer id         int64
 * 10  first offset        int64  of its first record, perhaps in an earlier segment
 * 18  last offset         int64  that of its marker
 * 26  last stable offset  int64  no transaction that ended later has a record before it
 * </pre>
 *
 * The last two columns rise, the first of them strictly. Unlike the other indexes it may leave
 * nothing out, so space is reserved before a marker is written. Crash story: what a segment that is
 * not durable as a whole has here counts for nothing, and is computed again from its batches
 * ({@code ProducerRecovery}).
 */
public final class AbortedIndex {

    static final int ENTRY_BYTES = 34;

    private static final short VERSION = 0;
    private static final int PRODUCER_AT = 2;
    private static final int FIRST_AT = 10;
    private static final int LAST_AT = 18;
    private static final int STABLE_AT = 26;

    private static final ValueLayout.OfLong LONG =
            ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);
    private static final ValueLayout.OfShort SHORT =
            ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);

    private final IndexFile file;

    AbortedIndex(Disk disk, Path path, boolean exists) {
        this.file = new IndexFile(disk, path, ENTRY_BYTES, exists);
    }

    public IndexFile file() {
        return file;
    }

    /** Makes sure that another entry finds space; false when the disk is full. */
    public boolean reserve() throws IOException {
        return file.reserve() != null;
    }

    /** Adds an entry, for which there is space. */
    public void append(AbortedTransaction aborted) throws IOException {
        MemorySegment map = file.reserve();
        if (map == null) {
            throw new IllegalStateException("no space was reserved in " + file.path());
        }
        long at = (long) file.entryCount() * ENTRY_BYTES;
        map.set(SHORT, at, VERSION);
        map.set(LONG, at + PRODUCER_AT, aborted.producerId());
        map.set(LONG, at + FIRST_AT, aborted.firstOffset());
        map.set(LONG, at + LAST_AT, aborted.lastOffset());
        map.set(LONG, at + STABLE_AT, aborted.lastStableOffset());
        file.added();
    }

    /**
     * Finds the transactions with records between the offsets, the second of which is excluded.
     *
     * @return whether no later segment has any more of them
     */
    public boolean find(long fromOffset, long upToOffset, List<AbortedTransaction> found)
            throws IOException {
        int count = file.entryCount();
        MemorySegment map = file.map();
        for (int slot = slotOf(map, count, fromOffset); slot < count; slot++) {
            long at = (long) slot * ENTRY_BYTES;
            long firstOffset = map.get(LONG, at + FIRST_AT);
            long stableOffset = map.get(LONG, at + STABLE_AT);
            if (firstOffset < upToOffset) {
                found.add(
                        new AbortedTransaction(
                                map.get(LONG, at + PRODUCER_AT),
                                firstOffset,
                                map.get(LONG, at + LAST_AT),
                                stableOffset));
            }
            if (stableOffset >= upToOffset) {
                return true;
            }
        }
        return false;
    }

    /** The slot of the first entry whose marker is at or behind the offset, or the count. */
    private static int slotOf(MemorySegment map, int count, long offset) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (map.get(LONG, (long) middle * ENTRY_BYTES + LAST_AT) < offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Whether it holds only whole, ordered entries with markers between the offsets. */
    boolean isWellFormed(long baseOffset, long endOffset) throws IOException {
        int count = file.entryCount();
        MemorySegment map = file.map();
        long previous = baseOffset - 1;
        for (long at = 0; at < (long) count * ENTRY_BYTES; at += ENTRY_BYTES) {
            long lastOffset = map.get(LONG, at + LAST_AT);
            boolean isValid =
                    map.get(SHORT, at) == VERSION
                            && previous < lastOffset
                            && lastOffset < endOffset
                            && map.get(LONG, at + FIRST_AT) < lastOffset
                            && map.get(LONG, at + STABLE_AT) <= lastOffset + 1;
            if (!isValid) {
                return false;
            }
            previous = lastOffset;
        }
        return !file.isMalformed();
    }

    /** Forgets the entries of markers at or behind the offset. */
    void truncateTo(long offset) throws IOException {
        int count = file.entryCount();
        file.truncateTo(slotOf(file.map(), count, offset));
    }

    public void clear() throws IOException {
        file.truncateTo(0);
    }
}
