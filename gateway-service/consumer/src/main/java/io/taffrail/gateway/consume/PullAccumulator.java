package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.memory.ByteBudget;
import io.taffrail.gateway.stream.EncodedRecords;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records that a poll has collected, within its own limit and the limit shared by all polls.
 * Owned by the poll's thread.
 */
final class PullAccumulator {

    private final Encoding encoding;
    private final long bytesMax;
    private final ByteBudget budget;
    private final List<PullPiece> pieces = new ArrayList<>();
    private long bytes;
    private long takenBytes;
    private boolean isFull;
    private boolean isOverBudget;
    private @Nullable Rejection failure;

    PullAccumulator(DataFormat format, long bytesMax, ByteBudget budget) {
        this.encoding = new Encoding(format, format, Framing.ELEMENT);
        this.bytesMax = bytesMax;
        this.budget = budget;
    }

    /**
     * Adds the chunk's records that fit, and at least one if the poll is still empty.
     *
     * @param endOffset the exclusive upper limit of the offsets
     * @return the offset after the last added record
     */
    long add(FetchedChunk chunk, long position, long endOffset) throws CorruptBatchException {
        long reserved = chunk.heapBytes();
        // A repeated batch has a fixed end, and cannot be shortened.
        // A single poll may exceed the limit, or a larger record could never be read.
        if (!budget.takeOrExceedAlone(reserved, endOffset == Long.MAX_VALUE ? 0 : takenBytes)) {
            isOverBudget = true;
            isFull = true;
            return position;
        }
        long takenBefore = takenBytes;
        try {
            return add(chunk, chunk.encoded(encoding), position, endOffset);
        } finally {
            budget.release(reserved - (takenBytes - takenBefore));
        }
    }

    private long add(FetchedChunk chunk, EncodedRecords records, long position, long endOffset) {
        int end = Math.min(chunk.recordCount(), chunk.recordAt(endOffset));
        int to = 0;
        boolean isFirst = bytes == 0;
        while (to < end && (isFirst || bytes + records.length(to, to + 1) <= bytesMax)) {
            bytes += records.length(to, to + 1);
            isFirst = false;
            to++;
        }
        isFull = to < end || bytes >= bytesMax;
        long next =
                to < chunk.recordCount()
                        ? chunk.offset(to)
                        : Math.min(chunk.nextOffset(), Math.max(endOffset, position));
        if (next > position) {
            EncodedRecords kept = to < records.count() ? records.first(to) : records;
            takenBytes += kept.memoryBytes();
            pieces.add(new PullPiece(chunk.partition(), position, next, kept, 0, to));
        }
        return next;
    }

    /** A partition could not be read; the first reason is kept. */
    void fail(TopicPartition partition, Rejection why) {
        if (failure == null) {
            failure = new Rejection(why.reason(), partition + ": " + why.message());
        }
    }

    boolean isFull() {
        return isFull;
    }

    /** Whether it is full because the shared memory limit is reached. */
    boolean isOverBudget() {
        return isOverBudget;
    }

    @Nullable Rejection failure() {
        return failure;
    }

    /** The size of the collected records. */
    long bytes() {
        return bytes;
    }

    /** The memory to release. */
    long takenBytes() {
        return takenBytes;
    }

    /** The pieces since the last call. */
    List<PullPiece> takePieces() {
        List<PullPiece> taken = List.copyOf(pieces);
        pieces.clear();
        return taken;
    }
}
