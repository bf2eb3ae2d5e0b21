package io.taffrail.broker.storage.compact;

import io.taffrail.protocol.records.BatchFilter;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.ExpiryMark;
import io.taffrail.protocol.records.GapBatch;
import io.taffrail.protocol.records.KeyHash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites batches with only the retained records: the last committed record of each key, and those
 * that compaction must not remove. An unchanged batch is passed on as is. A {@link GapBatch}
 * preserves the offsets of batches that are removed entirely.
 */
public final class KeptRecords implements AutoCloseable {

    static final int RECORD_BYTES_MAX = 64 << 20;
    static final long DECOMPRESSED_BYTES_MAX = 256L << 20;

    private final KeyOffsets keys;
    private final long readUpToOffset;
    private final RetryableBatches retryable;
    private final Tombstones tombstones;
    private final Target target;
    private final BatchFilter batchFilter =
            new BatchFilter(RECORD_BYTES_MAX, DECOMPRESSED_BYTES_MAX);
    private final BatchHeader header = new BatchHeader();
    private final BatchFilter.RecordSelector choice = this::isKept;

    /**
     * Producers with retained records since their last marker; their next marker ends that
     * transaction.
     */
    private final Set<Long> producersInTransaction = new HashSet<>();

    private @Nullable ByteBuffer gap;
    private final BatchHeader gapHeader = new BatchHeader();
    private boolean mayDropTombstones;

    /** Whether the header's batch has lost a tombstone or a marker, now or earlier. */
    private boolean hasExpired;

    private boolean hasChanged;
    private long recordsRead;
    private long recordsKept;

    /** Receives the batches in order, each from the buffer's position to its limit. */
    @FunctionalInterface
    public interface Target {
        void add(ByteBuffer batch) throws IOException;
    }

    /**
     * The rules for removing tombstones.
     *
     * @param nowMs the start time of the compaction
     * @param keptMs how long a tombstone is retained after the compaction that removed the records
     *     it deletes
     * @param mayExpire whether every replica is in sync: a replica that missed the tombstone would
     *     keep the deleted key forever
     */
    public record Tombstones(long nowMs, long keptMs, boolean mayExpire) {}

    /**
     * @param keys the key map of the log up to {@code readUpToOffset}
     * @param retryable the batches whose headers are retained
     */
    public KeptRecords(
            KeyOffsets keys,
            long readUpToOffset,
            RetryableBatches retryable,
            Tombstones tombstones,
            Target target) {
        this.keys = keys;
        this.readUpToOffset = readUpToOffset;
        this.retryable = retryable;
        this.tombstones = tombstones;
        this.target = target;
    }

    /**
     * Processes the next batch, which must be complete in the buffer.
     *
     * @param isAborted whether it belongs to an aborted transaction
     */
    public void process(ByteBuffer buffer, int position, boolean isAborted)
            throws IOException, CorruptBatchException {
        header.wrap(buffer, position);
        hasExpired = ExpiryMark.isOn(header);
        if (header.recordCount() == 0) {
            processEmpty(buffer, position);
        } else if (header.isControl()) {
            processMarker(buffer, position);
        } else if (isAborted) {
            recordsRead += header.recordCount();
            dropRecords();
        } else if (header.baseOffset() >= readUpToOffset) {
            // The key map is incomplete from here on, so these records are retained.
            recordsRead += header.recordCount();
            recordsKept += header.recordCount();
            emitRecords(buffer, position);
        } else {
            filterBatch(buffer, position);
        }
    }

    /**
     * A marker is retained as long as any record of its transaction is, which would otherwise
     * appear open. It then expires like a tombstone, because a replica that missed it would wait
     * for it.
     */
    private void processMarker(ByteBuffer buffer, int position)
            throws IOException, CorruptBatchException {
        boolean hasRecords = producersInTransaction.remove(header.producerId());
        boolean hasDeleteHorizon = header.hasDeleteHorizon();
        recordsRead++;
        if (!hasRecords && hasDeleteHorizon && isOverdue()) {
            hasChanged = true;
            hasExpired = true;
            leaveGap();
            return;
        }
        recordsKept++;
        if (hasRecords || hasDeleteHorizon) {
            emit(buffer, position);
        } else {
            hasChanged = true;
            batchFilter.filter(buffer, position, _ -> true);
            emit(batchFilter.rewritten(buffer, position, horizonMs()), 0);
        }
    }

    /** Whether the current batch's delete horizon has passed and tombstones may be removed. */
    private boolean isOverdue() {
        return tombstones.mayExpire() && tombstones.nowMs() >= header.baseTimestamp();
    }

    private long horizonMs() {
        return saturatedSum(tombstones.nowMs(), tombstones.keptMs());
    }

    private void processEmpty(ByteBuffer buffer, int position) throws IOException {
        if (header.isTransactional()) {
            // An erasure has emptied it. Its transaction has ended, and may lose its marker.
            dropRecords();
        } else if (isLastOfProducer()) {
            emit(buffer, position);
        } else {
            hasChanged |= header.hasProducerId();
            leaveGap();
        }
    }

    private boolean isLastOfProducer() {
        return retryable.contains(header);
    }

    private void filterBatch(ByteBuffer buffer, int position)
            throws IOException, CorruptBatchException {
        boolean hasDeleteHorizon = header.hasDeleteHorizon();
        // A tombstone beyond the range of the key map may still have its value in the log.
        boolean isRead = header.nextOffset() <= readUpToOffset;
        mayDropTombstones = isRead && hasDeleteHorizon && isOverdue();
        batchFilter.filter(buffer, position, choice);
        recordsRead += batchFilter.recordsRead();
        recordsKept += batchFilter.recordsKept();
        if (batchFilter.recordsKept() == 0) {
            dropRecords();
        } else if (isRead && batchFilter.hasTombstones() && !hasDeleteHorizon) {
            hasChanged = true;
            emitRecords(batchFilter.rewritten(buffer, position, horizonMs()), 0);
        } else if (batchFilter.recordsKept() < batchFilter.recordsRead()) {
            hasChanged = true;
            emitRecords(
                    hasExpired
                            ? batchFilter.rewritten(buffer, position, ExpiryMark.HORIZON_MS)
                            : batchFilter.rewritten(buffer, position),
                    0);
        } else {
            emitRecords(buffer, position);
        }
    }

    private void dropRecords() throws IOException {
        hasChanged = true;
        if (isLastOfProducer()) {
            ByteBuffer emptied = ExpiryMark.putIf(hasExpired, GapBatch.emptied(header));
            emit(emptied, 0);
        } else {
            leaveGap();
        }
    }

    private void emitRecords(ByteBuffer buffer, int position) throws IOException {
        if (header.isTransactional()) {
            producersInTransaction.add(header.producerId());
        }
        emit(buffer, position);
    }

    private static long saturatedSum(long a, long b) {
        return b > Long.MAX_VALUE - a ? Long.MAX_VALUE : a + b;
    }

    private boolean isKept(BatchReader record) {
        if (!record.hasKey()) {
            // Written when the topic was not compacted.
            return false;
        }
        boolean isLast = record.offset() >= keys.offsetOf(KeyHash.of(record));
        boolean expires = isLast && record.valueLength() < 0 && mayDropTombstones;
        hasExpired |= expires;
        return isLast && !expires;
    }

    /** Removes the current batch and merges its offsets into the preceding gap. */
    private void leaveGap() throws IOException {
        ByteBuffer open = gap;
        long first = header.baseOffset();
        long last = header.lastOffset();
        int epoch = header.partitionLeaderEpoch();
        long newestMs = header.maxTimestamp();
        if (open != null) {
            gapHeader.wrap(open, 0);
            // A marked gap ends at the expired record, so a replica that has the whole range has
            // missed nothing.
            boolean canMerge =
                    gapHeader.partitionLeaderEpoch() == epoch
                            && (hasExpired || !ExpiryMark.isOn(gapHeader))
                            && last - gapHeader.baseOffset() <= Integer.MAX_VALUE;
            if (canMerge) {
                first = gapHeader.baseOffset();
                newestMs = Math.max(newestMs, gapHeader.maxTimestamp());
            } else {
                endGap();
            }
        }
        gap = ExpiryMark.putIf(hasExpired, GapBatch.of(first, last, epoch, newestMs));
    }

    private void endGap() throws IOException {
        ByteBuffer open = gap;
        if (open != null) {
            gap = null;
            target.add(open);
        }
    }

    private void emit(ByteBuffer buffer, int position) throws IOException {
        endGap();
        int sizeBytes = new BatchHeader().wrap(buffer, position).sizeInBytes();
        target.add(buffer.slice(position, sizeBytes));
    }

    /** Ends the current segment; the next batch belongs to another. */
    public void endSegment() throws IOException {
        endGap();
    }

    /** Whether the output has differed from the input since the last call. */
    public boolean takeChanged() {
        boolean was = hasChanged;
        hasChanged = false;
        return was;
    }

    public long recordsRead() {
        return recordsRead;
    }

    public long recordsKept() {
        return recordsKept;
    }

    @Override
    public void close() {
        batchFilter.close();
    }
}
