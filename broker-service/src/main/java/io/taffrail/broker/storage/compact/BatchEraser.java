package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.TopicErasures;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.protocol.records.BatchFilter;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.ExpiryMark;
import io.taffrail.protocol.records.GapBatch;
import io.taffrail.protocol.records.ScheduledRecord;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * Removes erased and purged records from a batch. The batch keeps its offsets, its producer and its
 * transaction, so the producer state and the index of aborted transactions stay valid. The result
 * does not depend on other batches, so replicas can still repair each other batch by batch. Used by
 * one thread at a time.
 */
public final class BatchEraser implements AutoCloseable {

    private final TopicErasures erasures;
    private final int partition;
    private final long erasedEndOffset;
    private final long startOffset;
    private final BatchHeader header = new BatchHeader();
    private final MessageDigest hasher = KeyDigests.newHasher();
    private final BatchFilter filter =
            new BatchFilter(KeptRecords.RECORD_BYTES_MAX, KeptRecords.DECOMPRESSED_BYTES_MAX);
    private final BatchFilter.RecordSelector choice = this::isKept;

    /**
     * @param startOffset the records before it are removed, whatever their keys
     */
    public BatchEraser(TopicErasures erasures, int partition, long startOffset) {
        this.erasures = erasures;
        this.partition = partition;
        this.erasedEndOffset = erasures.endOffset(partition, 0, Long.MAX_VALUE);
        this.startOffset = startOffset;
    }

    /** Whether the complete batch at that position would lose a record. */
    boolean changes(ByteBuffer buffer, int position) throws CorruptBatchException {
        header.wrap(buffer, position);
        if (header.isControl()
                || header.recordCount() == 0
                || header.baseOffset() >= Math.max(erasedEndOffset, startOffset)) {
            return false;
        }
        filter.filter(buffer, position, choice);
        return filter.recordsKept() < filter.recordsRead();
    }

    /** What remains of the complete batch at that position, or null if it loses nothing. */
    public @Nullable ByteBuffer erase(ByteBuffer buffer, int position)
            throws CorruptBatchException {
        if (!changes(buffer, position)) {
            return null;
        }
        return filter.recordsKept() > 0
                ? filter.rewritten(buffer, position)
                : ExpiryMark.putIf(ExpiryMark.isOn(header), GapBatch.inTransactionOf(header));
    }

    private boolean isKept(BatchReader record) {
        if (record.offset() < startOffset) {
            return false;
        }
        // A schedule's tombstone hides the earlier records of its id, which can have other keys.
        ByteBuffer key =
                erasures.isSchedule() ? ScheduledRecord.deliveredKey(record) : record.key();
        if (key == null || record.offset() >= erasedEndOffset) {
            return true;
        }
        hasher.update(key.duplicate());
        return !erasures.erases(
                hasher.digest(), partition, record.offset(), header.partitionLeaderEpoch());
    }

    @Override
    public void close() {
        filter.close();
    }
}
