package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.LogRequests.Written;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.records.BatchHeader;
import org.jspecify.annotations.Nullable;

/**
 * How far the copy of one partition has come. A worker changes a copy of it, and returns that.
 *
 * <p>The source's records before {@link #offset} are known to be in the target. Those from there to
 * {@link #targetEnd} were written by an earlier process or by another mirror, and are compared
 * instead of written.
 */
final class CopyPosition {

    static final int UNKNOWN = MirrorStatus.UNKNOWN;

    private static final String REMEDY = " Delete the topic in the target to copy it again.";

    /** Kafka Streams deletes these records as soon as it has processed them. */
    private static final String PURGED_SUFFIX = "-repartition";

    long offset = UNKNOWN;

    /** The source's leader epoch and checksum of the batch with the last copied offset. */
    int lastEpoch = UNKNOWN;

    int lastCrc;
    long newestMs = BatchHeader.NO_TIMESTAMP;

    /** False after any failure or election, until the last record has been compared again. */
    boolean isConfirmed;

    /** Whether the next fetch only checks that the source is as long as the target. */
    boolean isProbing;

    long targetStart;
    long targetEnd = UNKNOWN;
    long sourceStart;
    long sourceEnd = UNKNOWN;

    /** Every record that the source had at this time has been copied. */
    @Nullable Moment reached;

    /** A gap or a divergence. */
    @Nullable Problem problem;

    /** A high watermark that the copy has not reached, and when it was read. */
    private long markOffset = UNKNOWN;

    private @Nullable Moment marked;

    CopyPosition copy() {
        var copy = new CopyPosition();
        copy.offset = offset;
        copy.lastEpoch = lastEpoch;
        copy.lastCrc = lastCrc;
        copy.newestMs = newestMs;
        copy.isConfirmed = isConfirmed;
        copy.isProbing = isProbing;
        copy.targetStart = targetStart;
        copy.targetEnd = targetEnd;
        copy.sourceStart = sourceStart;
        copy.sourceEnd = sourceEnd;
        copy.reached = reached;
        copy.problem = problem;
        copy.markOffset = markOffset;
        copy.marked = marked;
        return copy;
    }

    boolean isBehind() {
        return !isConfirmed || offset < sourceEnd || offset < targetEnd;
    }

    boolean hasDiverged() {
        return problem != null && problem.kind() == Problem.Kind.DIVERGENCE;
    }

    /** Whether the next write only stands in for records that the source has deleted. */
    boolean isSkipping() {
        return offset >= targetEnd && offset < sourceStart;
    }

    long fetchOffset() {
        if (isProbing) {
            return targetEnd;
        }
        return isConfirmed || offset <= Math.max(sourceStart, targetStart) ? offset : offset - 1;
    }

    int fetchEpoch() {
        return fetchOffset() <= offset ? lastEpoch : UNKNOWN;
    }

    /** Either log may have changed. */
    void doubt() {
        targetEnd = UNKNOWN;
        isConfirmed = false;
        isProbing = false;
        markOffset = UNKNOWN;
    }

    void onLocated(Written target) {
        targetStart = target.startOffset();
        targetEnd = target.endOffset();
        if (offset < 0 || offset > targetEnd) {
            jumpTo(targetEnd);
            reached = null;
        } else if (offset < targetStart) {
            jumpTo(targetStart);
        }
    }

    void jumpTo(long later) {
        offset = later;
        lastEpoch = UNKNOWN;
        lastCrc = 0;
    }

    void advance(Chunk chunk, long to) {
        Chunk.Batch last = chunk.containing(to - 1);
        if (to > offset || (to == offset && last != null)) {
            offset = to;
            lastEpoch = last == null ? UNKNOWN : last.epoch();
            lastCrc = last == null ? 0 : last.crc();
        }
        isConfirmed = true;
    }

    /**
     * Whether the last batch is not the one that was copied. Only this shows a different
     * transaction marker.
     */
    boolean contradicts(Chunk chunk, boolean isCompacted) {
        Chunk.Batch last = lastEpoch < 0 ? null : chunk.containing(offset - 1);
        return last != null
                && (last.epoch() != lastEpoch
                        || (!isCompacted
                                && last.crc() != 0
                                && lastCrc != 0
                                && last.crc() != lastCrc));
    }

    /**
     * @param read a time before the high watermark was read
     */
    void onHighWatermark(long highWatermark, Moment read) {
        if (markOffset >= 0 && offset >= markOffset && isConfirmed) {
            reached = marked;
            markOffset = UNKNOWN;
        }
        if (offset >= highWatermark && offset >= targetEnd && isConfirmed) {
            reached = read;
            markOffset = UNKNOWN;
        } else if (markOffset < 0) {
            markOffset = Math.max(highWatermark, targetEnd);
            marked = read;
        }
    }

    void diverge(String sentence) {
        problem = new Problem(Problem.Kind.DIVERGENCE, sentence + REMEDY);
    }

    void onGap(long fromOffset, long endOffset, long nowMs) {
        problem = new Problem(Problem.Kind.GAP, describeGap(fromOffset, endOffset), nowMs);
    }

    /**
     * Whether the source has deleted records that the target should have had.
     *
     * @param needsAllRecords false if an empty target may still begin at the source's start
     */
    static boolean isGap(String topic, long targetEnd, long sourceStart, boolean needsAllRecords) {
        return sourceStart > targetEnd
                && (targetEnd > 0 || needsAllRecords)
                && !topic.endsWith(PURGED_SUFFIX);
    }

    static String describeGap(long fromOffset, long endOffset) {
        return "The source deleted offsets %d to %d before they were copied. Increase its retention, or keep the mirror running."
                .formatted(fromOffset, endOffset - 1);
    }
}
