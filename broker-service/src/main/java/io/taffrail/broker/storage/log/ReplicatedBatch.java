package io.taffrail.broker.storage.log;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.GapBatch;
import org.jspecify.annotations.Nullable;

/** Validates a batch that a follower has fetched. */
final class ReplicatedBatch {

    private ReplicatedBatch() {}

    static @Nullable Rejection validate(BatchHeader header, long sizeBytes, long nextOffset) {
        if (sizeBytes < BatchHeader.SIZE_BYTES
                || header.magic() != BatchHeader.MAGIC
                || header.lastOffsetDelta() < 0
                || !header.isCrcValid()) {
            return new Rejection(
                    ErrorCode.CORRUPT_MESSAGE,
                    "the batch from the leader at offset "
                            + nextOffset
                            + " was corrupted in transit or on the leader's disk");
        }
        // A leader may have compacted its log across the end of this one.
        boolean isGapBeyond = GapBatch.isGap(header) && header.lastOffset() >= nextOffset;
        if (header.baseOffset() < nextOffset && !isGapBeyond) {
            return new Rejection(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "the leader sent offset "
                            + header.baseOffset()
                            + ", but the next local offset is "
                            + nextOffset);
        }
        return null;
    }
}
