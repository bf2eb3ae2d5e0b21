package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.HeapLimits;
import io.taffrail.broker.storage.compact.BatchEraser;
import io.taffrail.broker.storage.compact.NewSegment;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.segment.SegmentBatches;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.ExpiryMark;
import io.taffrail.protocol.records.GapBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Repairs a truncated or compacted segment, in which another replica's batch does not fit in place.
 * The segment is rewritten with its own batches up to the damage and the other replica's from there
 * on.
 *
 * <p>Confined to the loop that owns the log.
 */
public final class SegmentRewrite {

    private static final int BUFFER_BYTES = 64 * 1024;

    private final LogState state;
    private final SegmentReplacement replacement;
    private final Segment damaged;
    private final long endOffset;
    private final long intactUpToOffset;
    private final SegmentBatches own;
    private final NewSegment target;
    private final BatchHeader header = new BatchHeader();

    private final long erasureSequence;
    private long nextOffset;

    private SegmentRewrite(
            LogState state,
            SegmentReplacement replacement,
            Segment damaged,
            long endOffset,
            long intactUpToOffset)
            throws IOException {
        this.state = state;
        this.replacement = replacement;
        this.damaged = damaged;
        this.endOffset = endOffset;
        this.intactUpToOffset = intactUpToOffset;
        this.nextOffset = damaged.baseOffset();
        this.erasureSequence = state.erasures.lastSequence();

        this.own =
                new SegmentBatches(
                        damaged,
                        damaged.baseOffset(),
                        ByteBuffer.allocate(BUFFER_BYTES),
                        HeapLimits.OF_PROCESS.compactedBatchBytes());
        this.target =
                new NewSegment(
                        state.disk,
                        state.directory,
                        damaged.baseOffset(),
                        NewSegment.OF_REPAIR,
                        state.config().indexIntervalBytes(),
                        ByteBuffer.allocate(BUFFER_BYTES));
    }

    /**
     * @param at where the damage was found
     * @return null if the segment no longer exists
     */
    static @Nullable SegmentRewrite begin(
            LogState state, SegmentReplacement replacement, Inspection at) throws IOException {
        for (int i = 0; i + 1 < state.segments.size(); i++) {
            Segment each = state.segments.get(i);
            if (each.baseOffset() == at.segmentBaseOffset()) {
                long endOffset = state.segments.get(i + 1).baseOffset();
                return new SegmentRewrite(state, replacement, each, endOffset, at.offset());
            }
        }
        return null;
    }

    /**
     * Continues copying the local batches before the damage.
     *
     * @param bytes approximately how many bytes to copy in this call
     * @return false when all have been copied
     */
    public boolean copyOwn(int bytes) throws IOException {
        long copied = 0;
        while (nextOffset < intactUpToOffset && copied < bytes && own.next()) {
            int sizeBytes = own.header().sizeInBytes();
            nextOffset = own.header().nextOffset();
            target.add(own.buffer().slice(own.position(), sizeBytes));
            copied += sizeBytes;
        }
        return nextOffset < intactUpToOffset;
    }

    /** The next offset to fetch from the other replica. */
    public long nextOffset() {
        return Math.max(nextOffset, state.logStartOffset());
    }

    public boolean isComplete() {
        return nextOffset == endOffset;
    }

    /**
     * Adds another replica's batches from {@link #nextOffset} on.
     *
     * @return whether any of them was used
     */
    public boolean add(ByteBuffer batches) throws IOException {
        long before = nextOffset;
        int at = batches.position();
        while (!isComplete() && batches.limit() - at >= BatchHeader.SIZE_BYTES) {
            header.wrap(batches, at);
            int sizeBytes = header.sizeInBytes();
            boolean isWhole =
                    header.magic() == BatchHeader.MAGIC
                            && sizeBytes >= BatchHeader.SIZE_BYTES
                            && sizeBytes <= batches.limit() - at
                            && header.isCrcValid();
            if (!isWhole || !take(batches.slice(at, sizeBytes))) {
                break;
            }
            at += sizeBytes;
        }
        return nextOffset > before;
    }

    private boolean take(ByteBuffer batch) throws IOException {
        long first = header.baseOffset();
        long next = header.nextOffset();
        if (first >= endOffset) {
            leaveGap(endOffset);
            return true;
        }
        if (RewritePlan.hasLostRecords(header) && !state.mayBeCompacted()) {
            // Cancels this plan. The next attempt is planned for a compacted log.
            state.markCompactedInPart();
            state.generation.incrementAndGet();
            return false;
        }
        boolean isGap = GapBatch.isGap(header);
        boolean isFit =
                (first >= nextOffset || isGap && next > nextOffset)
                        && (next <= endOffset || isGap)
                        && header.partitionLeaderEpoch()
                                == state.epochs().epochOf(Math.max(first, state.logStartOffset()));
        if (!isFit) {
            return false;
        }
        if (isGap && (first < nextOffset || next > endOffset)) {
            leaveGap(Math.min(next, endOffset));
            return true;
        }
        leaveGap(first);
        ByteBuffer left = erased(batch);
        target.add(left == null ? batch : left);
        nextOffset = next;
        return true;
    }

    /** What remains of a batch that the other replica has yet to erase; null for any other. */
    private @Nullable ByteBuffer erased(ByteBuffer batch) throws IOException {
        try (BatchEraser eraser = state.erasures.eraser(header.baseOffset())) {
            if (eraser != null && eraser.erase(batch, 0) instanceof ByteBuffer left) {
                state.noteCompaction(new BatchHeader().wrap(left, 0));
                return left;
            }
            return null;
        } catch (CorruptBatchException e) {
            throw new IOException("cannot erase records from a copied batch: " + e.getMessage(), e);
        }
    }

    /** Writes gap batches for offsets at which the other replica has no records. */
    private void leaveGap(long upToOffset) throws IOException {
        while (nextOffset < upToOffset) {
            int epoch = state.epochs().epochOf(nextOffset());
            long epochEnd = state.epochs().endOffsetFor(epoch, state.endOffset()).endOffset();
            long end = epochEnd <= nextOffset ? upToOffset : Math.min(upToOffset, epochEnd);
            ByteBuffer gap = GapBatch.of(nextOffset, end - 1, epoch, BatchHeader.NO_TIMESTAMP);
            target.add(ExpiryMark.putIf(ExpiryMark.isOn(header), gap));
            nextOffset = end;
        }
    }

    /** Syncs the completed segment. */
    public void finish() throws IOException {
        target.finish();
    }

    long baseOffset() {
        return damaged.baseOffset();
    }

    /** Whether the segment that it replaces is still in the log, and it has missed no erasure. */
    boolean isCurrent() {
        return state.segments.contains(damaged) && state.erasures.lastSequence() <= erasureSequence;
    }

    /** Replaces the damaged segment with the new one. */
    boolean swapIn(long nowMs) throws IOException {
        return replacement.replace(List.of(damaged), endOffset, target, nowMs);
    }

    /** Deletes the written files. */
    public void drop() throws IOException {
        target.drop();
    }
}
