package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.ReadResult.OutOfRange;
import io.taffrail.broker.storage.segment.AbortedIndex;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.broker.storage.segment.BatchVerifier;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log as it was at one moment, for readers on any thread. What it shows never changes and never
 * grows; a reader that wants more takes a newer view. Its segments stay readable for {@code
 * file.delete.delay.ms} after retention has taken them out of newer views.
 */
public final class LogView {

    private final long logStartOffset;
    private final long endOffset;
    private final long syncedOffset;
    private final long firstOpenTransactionOffset;
    private final long openTransactionSinceMs;
    private final Segment[] segments;
    private final boolean hasAborted;
    private final AbortedCheck abortedCheck;
    private final long activeSizeBytes;
    private final LeaderEpochs leaderEpochs;
    private final Compacted compacted;

    public LogView(
            long logStartOffset,
            long endOffset,
            long syncedOffset,
            long firstOpenTransactionOffset,
            long openTransactionSinceMs,
            Segment[] segments,
            boolean hasAborted,
            AbortedCheck abortedCheck,
            LeaderEpochs leaderEpochs,
            Compacted compacted) {
        this.logStartOffset = logStartOffset;
        this.endOffset = endOffset;
        this.syncedOffset = syncedOffset;
        this.firstOpenTransactionOffset = firstOpenTransactionOffset;
        this.openTransactionSinceMs = openTransactionSinceMs;
        this.segments = segments;
        this.hasAborted = hasAborted;
        this.abortedCheck = abortedCheck;
        this.activeSizeBytes = segments[segments.length - 1].sizeBytes();
        this.leaderEpochs = leaderEpochs;
        this.compacted = compacted;
    }

    /** The first offset that may be read. */
    public long logStartOffset() {
        return logStartOffset;
    }

    /** The offset that the next record will get. */
    public long endOffset() {
        return endOffset;
    }

    /** Every record before this offset survives a power loss. */
    public long syncedOffset() {
        return syncedOffset;
    }

    /**
     * Where the oldest transaction begins that is open, or whose end is not replicated yet; -1 when
     * there is none. The log may have lost its first records since.
     */
    public long firstOpenTransactionOffset() {
        return firstOpenTransactionOffset;
    }

    /** When the oldest open transaction began, in milliseconds since 1970; -1 when none is open. */
    public long openTransactionSinceMs() {
        return openTransactionSinceMs;
    }

    public LeaderEpochs leaderEpochs() {
        return leaderEpochs;
    }

    public int segmentCount() {
        return segments.length;
    }

    /** The bytes of all segments. */
    public long sizeInBytes() {
        long total = activeSizeBytes;
        for (int i = 0; i < segments.length - 1; i++) {
            total += segments[i].sizeBytes();
        }
        return total;
    }

    /** Where the epoch ends in this log, as OffsetForLeaderEpoch answers it. */
    public LeaderEpochs.EpochEnd endOffsetFor(int epoch) {
        return leaderEpochs.endOffsetFor(epoch, endOffset);
    }

    public Compacted compacted() {
        return compacted;
    }

    /**
     * How far the log is compacted.
     *
     * @param failure why it cannot be at present, or null
     */
    public CompactionStanding compaction(@Nullable String failure) {
        long cleanBytes = 0;
        long dirtyBytes = 0;
        for (int slot = 0; slot < segments.length - 1; slot++) {
            if (endOffsetOf(slot) <= compacted.cleanOffset()) {
                cleanBytes += segments[slot].sizeBytes();
            } else {
                dirtyBytes += segments[slot].sizeBytes();
            }
        }
        return new CompactionStanding(
                compacted.cleanOffset(),
                cleanBytes,
                dirtyBytes,
                compacted.endedMs(),
                compacted.savedBytes(),
                failure);
    }

    /**
     * The same as {@link #read} for those who want records: it passes over the batches at the
     * beginning in which compaction has left none, unless nothing else is there to be read.
     */
    public ReadResult readRecords(
            long startOffset, int maxBytes, long upToOffset, boolean minOneBatch)
            throws IOException {
        ReadResult found = read(startOffset, maxBytes, upToOffset, minOneBatch);
        if (found instanceof LogSlice slice && slice.isFirstEmpty()) {
            long from = firstRecordFrom(startOffset, Math.min(upToOffset, endOffset));
            return from == startOffset ? found : read(from, maxBytes, upToOffset, minOneBatch);
        }
        return found;
    }

    /** Where the first batch with records begins that ends before the bound, or the offset. */
    private long firstRecordFrom(long offset, long bound) throws IOException {
        for (int slot = slotOf(offset); slot < segments.length; slot++) {
            BatchScanner scanner = segments[slot].scanFrom(offset, sizeOf(slot));
            BatchHeader header = scanner.header();
            while (scanner.next()) {
                if (header.lastOffset() >= bound) {
                    return offset;
                }
                if (header.recordCount() > 0 && header.baseOffset() > offset) {
                    return header.baseOffset();
                }
            }
            scanner.throwIfFaulty();
        }
        return offset;
    }

    /**
     * Finds the batches from an offset on.
     *
     * @param upToOffset no batch that reaches this offset is given: the high watermark, or the last
     *     stable offset
     * @param minOneBatch give the first batch even when it alone is over {@code maxBytes}
     * @throws DamagedLogException when bytes do not read as they were written
     */
    public ReadResult read(long startOffset, int maxBytes, long upToOffset, boolean minOneBatch)
            throws IOException {
        if (startOffset < logStartOffset || startOffset > endOffset) {
            return new OutOfRange(startOffset, logStartOffset, endOffset);
        }
        long bound = Math.min(upToOffset, endOffset);
        if (startOffset >= bound) {
            return LogSlice.empty(startOffset);
        }
        for (int slot = slotOf(startOffset); slot < segments.length; slot++) {
            LogSlice slice = readSegment(slot, startOffset, maxBytes, bound, minOneBatch);
            if (slice != null) {
                return slice;
            }
            throwIfMissing(slot, startOffset);
        }
        return LogSlice.empty(startOffset);
    }

    /**
     * The aborted transactions that have records in what {@link #read} gave, and perhaps some with
     * records shortly behind it.
     *
     * @param upToOffset the bound of the read: the last stable offset
     */
    public List<AbortedTransaction> abortedIn(LogSlice slice, long upToOffset) throws IOException {
        if (slice.isEmpty() || !hasAborted && abortedCheck.trusts(slice.firstBatchBaseOffset())) {
            return List.of();
        }
        long from = slice.firstBatchBaseOffset();
        int slot = slotOf(from);
        long behind = segments[slot].offsetBehind(slice.position() + slice.sizeInBytes());
        long to = Math.min(behind < 0 ? endOffsetOf(slot) : behind, upToOffset);
        return abortedBetween(from, to);
    }

    /** Those that have records between the offsets, the second of which is excluded. */
    public List<AbortedTransaction> abortedBetween(long fromOffset, long toOffset)
            throws IOException {
        List<AbortedTransaction> corrected = abortedCheck.correction(this, fromOffset, toOffset);
        return corrected != null ? corrected : indexedBetween(fromOffset, toOffset);
    }

    /** The same according to the indexes alone. */
    List<AbortedTransaction> indexedBetween(long fromOffset, long toOffset) throws IOException {
        var found = new ArrayList<AbortedTransaction>();
        boolean isComplete = !hasAborted;
        // A transaction is listed where it ended.
        for (int slot = slotOf(fromOffset); slot < segments.length && !isComplete; slot++) {
            AbortedIndex aborted = segments[slot].aborted();
            isComplete = aborted != null && aborted.find(fromOffset, toOffset, found);
        }
        return found;
    }

    /**
     * The next segment begins behind the offset, so the one that was read had it. The next one's
     * first batch, which is whole, would be blamed otherwise, and the other never repaired.
     */
    private void throwIfMissing(int slot, long startOffset) throws IOException {
        if (slot + 1 < segments.length && startOffset < segments[slot + 1].baseOffset()) {
            Segment segment = segments[slot];
            throw new DamagedLogException(
                    segment.file().path(),
                    segment.sizeBytes(),
                    startOffset,
                    "no batch contains that offset");
        }
    }

    /** Null when the segment has no batch that reaches the offset, so that the next one must. */
    private @Nullable LogSlice readSegment(
            int slot, long startOffset, int maxBytes, long bound, boolean minOneBatch)
            throws IOException {
        Segment segment = segments[slot];
        long size = sizeOf(slot);
        BatchScanner scanner = segment.scanFrom(startOffset, size);
        BatchHeader header = scanner.header();
        do {
            if (!scanner.next()) {
                scanner.throwIfFaulty();
                return null;
            }
        } while (header.lastOffset() < startOffset);
        long position = scanner.position();
        long firstBatchEnd = scanner.nextPosition();
        long baseOffset = header.baseOffset();
        boolean isEmpty = header.recordCount() == 0;
        boolean isExpected = baseOffset <= startOffset;
        if (header.lastOffset() >= bound) {
            // A damaged header must not keep a reader waiting for ever.
            provenEnd(segment, position, isExpected, firstBatchEnd);
            return LogSlice.empty(startOffset);
        }
        long end = size;
        if (bound < endOffsetOf(slot)) {
            end = endByOffset(segment, size, firstBatchEnd, bound);
        }
        long available = bound > endOffsetOf(slot) ? LogSlice.MORE_SEGMENTS : end - position;
        if (firstBatchEnd - position > maxBytes && !minOneBatch) {
            provenEnd(segment, position, isExpected, firstBatchEnd);
            return LogSlice.empty(startOffset, available);
        }
        if (end - position > maxBytes) {
            end = endByBytes(segment, end, firstBatchEnd, position + maxBytes);
        }
        end = provenEnd(segment, position, isExpected, end);
        return new LogSlice(
                segment.serve(), position, (int) (end - position), baseOffset, isEmpty, available);
    }

    /**
     * Up to where the batches may be given: all, unless one of them is damaged on the disk.
     *
     * @param isExpected whether the first begins at an offset where it may
     * @throws DamagedLogException when that is damaged
     */
    private static long provenEnd(Segment segment, long position, boolean isExpected, long end)
            throws IOException {
        long from = segment.proven().unprovenFrom(position, end);
        if (from == end) {
            return end;
        }
        var proof = new BatchVerifier(segment, from, -1, end);
        while (proof.next()) {
            // Each shows itself to be whole.
        }
        if (proof.position() == position || from == position && !isExpected) {
            throw new DamagedLogException(segment.file().path(), position, "the batch is corrupt");
        }
        segment.proven().add(from, proof.position());
        return proof.position();
    }

    private static long endByOffset(Segment segment, long size, long firstBatchEnd, long bound)
            throws IOException {
        long end = firstBatchEnd;
        BatchScanner scanner = segment.scanFrom(bound, size);
        while (scanner.next()) {
            if (scanner.header().lastOffset() >= bound) {
                return Math.max(end, scanner.position());
            }
            end = Math.max(end, scanner.nextPosition());
        }
        scanner.throwIfFaulty();
        return end;
    }

    private static long endByBytes(Segment segment, long size, long firstBatchEnd, long byteBound)
            throws IOException {
        long end = firstBatchEnd;
        BatchScanner scanner = segment.scanFromByte(byteBound, size);
        while (scanner.next()) {
            if (scanner.nextPosition() > byteBound) {
                return Math.max(end, scanner.position());
            }
            end = Math.max(end, scanner.nextPosition());
        }
        scanner.throwIfFaulty();
        return end;
    }

    /** Throws if a closed segment with records after the offset ends before the next one begins. */
    public void checkSegmentEnds(long fromOffset) throws IOException {
        for (int slot = slotOf(Math.max(fromOffset, logStartOffset));
                slot + 1 < segments.length;
                slot++) {
            Segment segment = segments[slot];
            long end = segment.readableEndOffset();
            if (end < endOffsetOf(slot)) {
                throw new DamagedLogException(
                        segment.file().path(),
                        segment.sizeBytes(),
                        end,
                        "the segment is truncated");
            }
        }
    }

    /** The segment that holds the offset. */
    int slotOf(long offset) {
        int low = 0;
        int high = segments.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (segments[middle].baseOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return Math.max(high, 0);
    }

    /** How many bytes of that segment the view shows. */
    long sizeOf(int slot) {
        return slot == segments.length - 1 ? activeSizeBytes : segments[slot].sizeBytes();
    }

    private long endOffsetOf(int slot) {
        return slot == segments.length - 1 ? endOffset : segments[slot + 1].baseOffset();
    }

    /** The first record that is not older than the timestamp, or null when all are older. */
    public @Nullable TimestampOffset lookupByTimestamp(long timestamp) throws IOException {
        return new TimeSearch(this).firstNotOlder(timestamp);
    }

    /** The first of the newest records, or null when no record has a timestamp. */
    public @Nullable TimestampOffset maxTimestamp() throws IOException {
        return new TimeSearch(this).newest();
    }

    Segment segment(int slot) {
        return segments[slot];
    }
}
