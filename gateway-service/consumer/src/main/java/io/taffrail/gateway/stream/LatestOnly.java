package io.taffrail.gateway.stream;

import io.taffrail.protocol.records.CorruptBatchException;
import java.util.BitSet;

/**
 * Lets a subscription with {@code from=table} begin with a table: of the records that were there
 * before it, only the latest ones of their keys pass. Belongs to the thread of the subscription.
 */
final class LatestOnly {

    private final TablePart table;

    // The chunk that was looked at last: a slow receiver takes it in many parts.
    private long firstOffset = -1;
    private long nextOffset = -1;
    private int recordCount;
    private BitSet latest = new BitSet();

    LatestOnly(TablePart table) {
        this.table = table;
    }

    /** Whether all records pass from there on. */
    boolean isOverAt(long offset) {
        return offset >= table.endOffset();
    }

    /** Which records of the chunk pass; for the caller to change. */
    BitSet of(FetchedChunk chunk) throws CorruptBatchException {
        boolean isKnown =
                chunk.firstOffset() == firstOffset
                        && chunk.nextOffset() == nextOffset
                        && chunk.recordCount() == recordCount;
        if (!isKnown) {
            var passing = new BitSet(chunk.recordCount());
            chunk.walk((index, record) -> {
                long offset = record.offset();
                boolean isLatest = table.isCurrent(record);
                passing.set(index, isLatest || isOverAt(offset));
            });
            latest = passing;
            firstOffset = chunk.firstOffset();
            nextOffset = chunk.nextOffset();
            recordCount = chunk.recordCount();
        }
        return (BitSet) latest.clone();
    }
}
