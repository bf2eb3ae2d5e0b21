package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.ReadResult.OutOfRange;
import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.storage.scheduler.ColdReads;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.DiskWork;
import io.taffrail.broker.storage.segment.AbortedIndex;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.broker.storage.segment.BatchVerifier;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.EndedTransactions.Aborted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a log, for readers on any thread. A reader that needs later records must
 * get a newer view. Its segments stay readable for {@code file.delete.delay.ms} after retention has
 * removed them from newer views.
 */
public final class LogView implements ReadableLog {

    /** A consumer within this distance of the end is live. */
    private static final int TAIL_BYTES = 256 << 10;

    /** Verifying more than this would delay an event loop. */
    private static final int QUICK_VERIFY_BYTES = 64 << 10;

    /** A new buffer for each partition of each fetch would be half of what a broker allocates. */
    private static final ThreadLocal<ByteBuffer> CHUNK =
            ThreadLocal.withInitial(BatchScanner::newChunk);

    private final long logStartOffset;
    private final long endOffset;
    private final long syncedOffset;
    private final long firstOpenTransactionOffset;
    private final long openTransactionSinceMs;
    private final boolean areProducersKnown;
    private final Segment[] segments;
    private final boolean hasAborted;
    private final AbortedCheck abortedCheck;
    private final long activeSizeBytes;
    private final LeaderEpochs leaderEpochs;
    private final Compacted compacted;
    private final Erased erased;

    public LogView(
            long logStartOffset,
            long endOffset,
            long syncedOffset,
            long firstOpenTransactionOffset,
            long openTransactionSinceMs,
            boolean areProducersKnown,
            Segment[] segments,
            boolean hasAborted,
            AbortedCheck abortedCheck,
            LeaderEpochs leaderEpochs,
            Compacted compacted,
            Erased erased) {
        this.logStartOffset = logStartOffset;
        this.endOffset = endOffset;
        this.syncedOffset = syncedOffset;
        this.firstOpenTransactionOffset = firstOpenTransactionOffset;
        this.openTransactionSinceMs = openTransactionSinceMs;
        this.areProducersKnown = areProducersKnown;
        this.segments = segments;
        this.hasAborted = hasAborted;
        this.abortedCheck = abortedCheck;
        this.activeSizeBytes = segments[segments.length - 1].sizeBytes();
        this.leaderEpochs = leaderEpochs;
        this.compacted = compacted;
        this.erased = erased;
    }

    @Override
    public long logStartOffset() {
        return logStartOffset;
    }

    @Override
    public long endOffset() {
        return endOffset;
    }

    /** Every record before this offset survives a power loss. */
    public long syncedOffset() {
        return syncedOffset;
    }

    /**
     * The first offset of the oldest transaction that is open or whose marker is not replicated
     * yet; -1 if there is none. Its first records may have been deleted since.
     */
    public long firstOpenTransactionOffset() {
        return firstOpenTransactionOffset;
    }

    /** If not, {@link #firstOpenTransactionOffset} is only a lower limit. */
    public boolean areProducersKnown() {
        return areProducersKnown;
    }

    /** The start of the oldest open transaction, in Unix milliseconds; -1 if none is open. */
    public long openTransactionSinceMs() {
        return openTransactionSinceMs;
    }

    public LeaderEpochs leaderEpochs() {
        return leaderEpochs;
    }

    public int segmentCount() {
        return segments.length;
    }

    public ColdReads coldReads() {
        return segments[0].scheduler().coldReads();
    }

    /** Runs the action when these bytes are cached: at once, or later on a worker. */
    public void whenCached(long offset, int bytes, Runnable action) {
        coldReads().whenCached(DiskWork.of(() -> touch(offset, bytes)), action);
    }

    private void touch(long offset, int bytes) throws IOException {
        long from = Math.max(offset, logStartOffset);
        for (int left = bytes;
                left > 0
                        && from < endOffset
                        && read(from, left, endOffset, true) instanceof LogSlice slice;
                left -= slice.sizeInBytes()) {
            var _ = abortedIn(slice, endOffset);
            from =
                    slice.position() + slice.sizeInBytes() < sizeOf(slotOf(from))
                            ? endOffset
                            : endOffsetOf(slotOf(from));
        }
    }

    /** The activity of a client that reads from that offset, estimated without the disk. */
    public DiskActivity activityAt(long offset) {
        long baseOffset = segments[segments.length - 1].baseOffset();
        boolean isNearEnd =
                offset >= baseOffset
                        && (double) activeSizeBytes * (endOffset - offset)
                                <= (double) TAIL_BYTES * (endOffset - baseOffset);
        return isNearEnd ? DiskActivity.TAIL_READ : DiskActivity.READ;
    }

    /** The total size of all segments. */
    public long sizeInBytes() {
        long total = activeSizeBytes;
        for (int i = 0; i < segments.length - 1; i++) {
            total += segments[i].sizeBytes();
        }
        return total;
    }

    /** The size of the batches from the offset on. */
    public long bytesFrom(long offset) throws IOException {
        if (offset >= endOffset) {
            return 0;
        }
        int first = slotOf(offset);
        long total = 0;
        if (offset > segments[first].baseOffset()) {
            BatchScanner scanner = segments[first].scanFrom(offset, sizeOf(first));
            while (scanner.next() && scanner.header().lastOffset() < offset) {
                // Stops at the batch that contains the offset.
            }
            total = -scanner.position();
        }
        for (int slot = first; slot < segments.length; slot++) {
            total += sizeOf(slot);
        }
        return total;
    }

    /** The end of the epoch in this log, as OffsetForLeaderEpoch reports it. */
    public LeaderEpochs.EpochEnd endOffsetFor(int epoch) {
        return leaderEpochs.endOffsetFor(epoch, endOffset);
    }

    public Erased erased() {
        return erased;
    }

    /** Whether the first segment begins before the log start offset. */
    public boolean mayHavePurgedRecords() {
        return segments[0].baseOffset() < logStartOffset;
    }

    public Compacted compacted() {
        return compacted;
    }

    /**
     * The log's compaction status.
     *
     * @param failure why it currently cannot be compacted, or null
     */
    public LogCompactionStatus compaction(@Nullable String failure) {
        long cleanBytes = 0;
        long dirtyBytes = 0;
        for (int slot = 0; slot < segments.length - 1; slot++) {
            if (endOffsetOf(slot) <= compacted.cleanOffset()) {
                cleanBytes += segments[slot].sizeBytes();
            } else {
                dirtyBytes += segments[slot].sizeBytes();
            }
        }
        return new LogCompactionStatus(
                compacted.cleanOffset(),
                cleanBytes,
                dirtyBytes,
                compacted.endedMs(),
                compacted.savedBytes(),
                failure);
    }

    @Override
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

    /**
     * The base offset of the first non-empty batch that ends below the limit, or the given offset
     * if there is none.
     */
    private long firstRecordFrom(long offset, long maxOffset) throws IOException {
        for (int slot = slotOf(offset); slot < segments.length; slot++) {
            BatchScanner scanner = segments[slot].scanFrom(offset, sizeOf(slot));
            BatchHeader header = scanner.header();
            while (scanner.next()) {
                if (header.lastOffset() >= maxOffset) {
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

    @Override
    public ReadResult read(long startOffset, int maxBytes, long upToOffset, boolean minOneBatch)
            throws IOException {
        if (startOffset < logStartOffset || startOffset > endOffset) {
            return new OutOfRange(startOffset, logStartOffset, endOffset);
        }
        long maxOffset = Math.min(upToOffset, endOffset);
        if (startOffset >= maxOffset) {
            return LogSlice.empty(startOffset);
        }
        for (int slot = slotOf(startOffset); slot < segments.length; slot++) {
            LogSlice slice = readSegment(slot, startOffset, maxBytes, maxOffset, minOneBatch);
            if (slice != null) {
                return slice;
            }
            throwIfMissing(slot, startOffset);
        }
        return LogSlice.empty(startOffset);
    }

    @Override
    public List<AbortedTransaction> abortedIn(LogSlice slice, long upToOffset) throws IOException {
        if (slice.isEmpty() || !hasAborted && abortedCheck.trusts(slice.firstBatchBaseOffset())) {
            return List.of();
        }
        long from = slice.firstBatchBaseOffset();
        int slot = slotOf(from);
        long behind = segments[slot].offsetAfter(slice.position() + slice.sizeInBytes());
        long to = Math.min(behind < 0 ? endOffsetOf(slot) : behind, upToOffset);
        return abortedBetween(from, to);
    }

    @Override
    public Aborted abortedFrom(long fromOffset, long toOffsetMax) throws IOException {
        return new Aborted(abortedBetween(fromOffset, toOffsetMax), toOffsetMax);
    }

    /** The aborted transactions with records in the offset range; the end is exclusive. */
    public List<AbortedTransaction> abortedBetween(long fromOffset, long toOffset)
            throws IOException {
        List<AbortedTransaction> corrected = abortedCheck.correction(this, fromOffset, toOffset);
        return corrected != null ? corrected : indexedBetween(fromOffset, toOffset);
    }

    /** The aborted transactions in the range according to the indexes, without verification. */
    List<AbortedTransaction> indexedBetween(long fromOffset, long toOffset) throws IOException {
        var found = new ArrayList<AbortedTransaction>();
        boolean isComplete = !hasAborted;
        // A transaction is indexed in the segment of its marker.
        for (int slot = slotOf(fromOffset); slot < segments.length && !isComplete; slot++) {
            AbortedIndex aborted = segments[slot].aborted();
            isComplete = aborted != null && aborted.find(fromOffset, toOffset, found);
        }
        return found;
    }

    /**
     * If the next segment starts after the offset, this segment should have contained it. Without
     * this check, the next segment's intact first batch would be reported as damaged, and this
     * segment never repaired.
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

    /**
     * Returns null if no batch in the segment reaches the offset, so that the next segment must be
     * read.
     */
    private @Nullable LogSlice readSegment(
            int slot, long startOffset, int maxBytes, long maxOffset, boolean minOneBatch)
            throws IOException {
        Segment segment = segments[slot];
        long size = sizeOf(slot);
        BatchScanner scanner = segment.scanFrom(startOffset, size, CHUNK.get());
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
        if (header.lastOffset() >= maxOffset) {
            // A damaged header must not keep a reader waiting forever.
            verifiedEnd(segment, position, isExpected, firstBatchEnd);
            return LogSlice.empty(startOffset);
        }
        long end = size;
        if (maxOffset < endOffsetOf(slot)) {
            end = endByOffset(segment, size, firstBatchEnd, maxOffset);
        }
        long available = maxOffset > endOffsetOf(slot) ? LogSlice.MORE_SEGMENTS : end - position;
        if (firstBatchEnd - position > maxBytes && !minOneBatch) {
            verifiedEnd(segment, position, isExpected, firstBatchEnd);
            return LogSlice.empty(startOffset, available);
        }
        if (end - position > maxBytes) {
            end = endByBytes(segment, end, firstBatchEnd, position + maxBytes);
        }
        end = verifiedEnd(segment, position, isExpected, end);
        long lagBytes = size - position;
        // Two more segments are enough to tell that the reader is far behind.
        for (int later = slot + 1; later < Math.min(slot + 3, segments.length); later++) {
            lagBytes += sizeOf(later);
        }
        return new LogSlice(
                segment.serve(lagBytes),
                position,
                (int) (end - position),
                baseOffset,
                isEmpty,
                available);
    }

    /**
     * Verifies the batches, and returns the position up to which they are intact.
     *
     * @param isExpected whether the first batch has a plausible base offset
     * @throws DamagedLogException if the first batch is damaged
     */
    private static long verifiedEnd(Segment segment, long position, boolean isExpected, long end)
            throws IOException {
        segment.prepare(position, end - position);
        long from = segment.verified().unverifiedFrom(position, end);
        if (from == end) {
            return end;
        }
        if (end - from > QUICK_VERIFY_BYTES && ColdReads.mustNotWait()) {
            throw new ColdReadException();
        }
        var verifier = new BatchVerifier(segment, from, -1, end);
        while (verifier.next()) {
            // Stops before the first damaged batch.
        }
        if (verifier.position() == position || from == position && !isExpected) {
            throw new DamagedLogException(segment.file().path(), position, "the batch is corrupt");
        }
        segment.verified().add(from, verifier.position());
        return verifier.position();
    }

    /** Invalidates the caller's scanner. */
    private static long endByOffset(Segment segment, long size, long firstBatchEnd, long maxOffset)
            throws IOException {
        long end = firstBatchEnd;
        BatchScanner scanner = segment.scanFrom(maxOffset, size, CHUNK.get());
        while (scanner.next()) {
            if (scanner.header().lastOffset() >= maxOffset) {
                return Math.max(end, scanner.position());
            }
            end = Math.max(end, scanner.nextPosition());
        }
        scanner.throwIfFaulty();
        return end;
    }

    private static long endByBytes(Segment segment, long size, long firstBatchEnd, long byteLimit)
            throws IOException {
        if (firstBatchEnd > byteLimit) {
            return firstBatchEnd;
        }
        long end = firstBatchEnd;
        BatchScanner scanner = segment.scanFromByte(byteLimit, size);
        while (scanner.next()) {
            if (scanner.nextPosition() > byteLimit) {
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

    /** The index of the segment that contains the offset. */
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

    /** The number of bytes of that segment that are visible in this view. */
    long sizeOf(int slot) {
        return slot == segments.length - 1 ? activeSizeBytes : segments[slot].sizeBytes();
    }

    private long endOffsetOf(int slot) {
        return slot == segments.length - 1 ? endOffset : segments[slot + 1].baseOffset();
    }

    @Override
    public @Nullable TimestampOffset lookupByTimestamp(long timestamp) throws IOException {
        return new TimeSearch(this).firstNotOlder(timestamp);
    }

    @Override
    public @Nullable TimestampOffset maxTimestamp() throws IOException {
        return new TimeSearch(this).newest();
    }

    Segment segment(int slot) {
        return segments[slot];
    }
}
