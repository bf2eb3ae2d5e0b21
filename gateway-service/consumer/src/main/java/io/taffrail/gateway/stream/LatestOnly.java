package io.taffrail.gateway.stream;

import io.taffrail.protocol.records.CorruptBatchException;
import java.util.BitSet;

/**
 * Makes a subscription with {@code from=table} start with a table: of the records that existed
 * before the subscription, only the latest of each key passes. Owned by the subscription's thread.
 */
final class LatestOnly {

    private final TablePart table;

    // Caches the last chunk's result, because a slow receiver takes a chunk in many parts.
    private long firstOffset = -1;
    private long nextOffset = -1;
    private int recordCount;
    private BitSet latest = new BitSet();

    LatestOnly(TablePart table) {
        this.table = table;
    }

    /** Whether all records pass from that offset on. */
    boolean isOverAt(long offset) {
        return offset >= table.endOffset();
    }

    /** The records of the chunk that pass. The caller may modify the result. */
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
