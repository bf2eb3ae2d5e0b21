package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.LogRequests.Written;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.records.BatchHeader;
import org.jspecify.annotations.Nullable;

/**
 * How far the copy of one partition has come. Immutable: each event returns the next position.
 *
 * <p>The source's records before {@link #offset} are known to be in the target. Those from there to
 * the target's end were written by an earlier process or by another mirror, and are compared
 * instead of written.
 *
 * @param source its end is the last stable offset
 * @param problem a gap or a divergence
 */
record CopyPosition(
        Phase phase,
        Copied copied,
        Range target,
        Range source,
        Pace pace,
        @Nullable Problem problem) {

    static final int UNKNOWN = MirrorStatus.UNKNOWN;

    private static final String REMEDY = " Delete the topic in the target to copy it again.";

    private static final String SCHEMAS_REMEDY =
            " An interrupted forced promotion has the same effect. " + MirroredTopic.SCHEMAS_REMEDY;

    /** Kafka Streams deletes these records as soon as it has processed them. */
    private static final String PURGED_SUFFIX = "-repartition";

    /** What the next step does. */
    enum Phase {
        /** Reads the end of the target, after a start, a failure or an election. */
        LOCATING,
        /** Compares the last copied record again, because either log may have changed. */
        CONFIRMING,
        /** Compares the records that the target already has. */
        COMPARING,
        COPYING,
        /** Writes empty batches in place of records that the source has deleted. */
        SKIPPING,
        /** Only checks that the source is as long as the target. */
        PROBING,
        /** Nothing, because the source has lost records that the target has. */
        DIVERGED
    }

    /**
     * @param lastEpoch the source's leader epoch of the batch with the last copied offset
     * @param lastCrc its checksum there
     */
    record Copied(long offset, int lastEpoch, int lastCrc, long newestMs) {
        Copied at(long other) {
            return new Copied(other, UNKNOWN, 0, newestMs);
        }
    }

    record Range(long start, long end) {}

    /**
     * @param reached every record that the source had at this time has been copied
     * @param markOffset a high watermark that the copy has not reached, or unknown
     * @param marked when that was read
     */
    record Pace(@Nullable Moment reached, long markOffset, @Nullable Moment marked) {
        static Pace of(@Nullable Moment reached) {
            return new Pace(reached, UNKNOWN, null);
        }
    }

    /** Continues where a status has left off. */
    static CopyPosition of(MirrorStatus.Partition earlier) {
        return new CopyPosition(
                Phase.LOCATING,
                new Copied(
                        earlier.copiedEndOffset(),
                        earlier.lastEpoch(),
                        earlier.lastCrc(),
                        BatchHeader.NO_TIMESTAMP),
                new Range(0, UNKNOWN),
                new Range(0, earlier.sourceEndOffset()),
                Pace.of(null),
                null);
    }

    long offset() {
        return copied.offset();
    }

    @Nullable Moment reached() {
        return pace.reached();
    }

    private boolean isConfirmed() {
        return phase == Phase.COMPARING || phase == Phase.COPYING;
    }

    boolean isBehind() {
        return phase != Phase.COPYING || offset() < source.end();
    }

    boolean hasDiverged() {
        return phase == Phase.DIVERGED;
    }

    long fetchOffset() {
        if (phase == Phase.PROBING) {
            return target.end();
        }
        boolean hasLastRecord = offset() > Math.max(source.start(), target.start());
        return phase == Phase.CONFIRMING && hasLastRecord ? offset() - 1 : offset();
    }

    int fetchEpoch() {
        return fetchOffset() <= offset() ? copied.lastEpoch() : UNKNOWN;
    }

    /** The position with these offsets, in the phase that follows from them. */
    private CopyPosition with(
            boolean isConfirmed, Copied next, Range nextTarget, Range nextSource) {
        Phase nextPhase;
        if (next.offset() >= nextTarget.end() && next.offset() < nextSource.start()) {
            nextPhase = Phase.SKIPPING;
        } else if (!isConfirmed) {
            nextPhase = Phase.CONFIRMING;
        } else {
            nextPhase = next.offset() < nextTarget.end() ? Phase.COMPARING : Phase.COPYING;
        }
        return new CopyPosition(nextPhase, next, nextTarget, nextSource, pace, problem);
    }

    private CopyPosition with(Pace next) {
        return new CopyPosition(phase, copied, target, source, next, problem);
    }

    /** A divergence ends the copy. */
    CopyPosition with(@Nullable Problem next) {
        boolean diverges = next != null && next.kind() == Problem.Kind.DIVERGENCE;
        return hasDiverged()
                ? this
                : new CopyPosition(
                        diverges ? Phase.DIVERGED : phase, copied, target, source, pace, next);
    }

    /** Either log may have changed. */
    CopyPosition doubted() {
        return hasDiverged()
                ? this
                : new CopyPosition(
                        Phase.LOCATING,
                        copied,
                        new Range(target.start(), UNKNOWN),
                        source,
                        Pace.of(reached()),
                        problem);
    }

    /** The source does not know the last batch's epoch, so only the records can be compared. */
    CopyPosition withoutEpoch() {
        return with(false, copied.at(offset()), target, source).doubted();
    }

    CopyPosition located(Written log) {
        var found = new Range(log.startOffset(), log.endOffset());
        if (offset() < 0 || offset() > found.end()) {
            return with(false, copied.at(found.end()), found, source).with(Pace.of(null));
        }
        return with(
                false, offset() < found.start() ? copied.at(found.start()) : copied, found, source);
    }

    /** The source has responded to a fetch at {@link #fetchOffset}. */
    CopyPosition fetched(long sourceStart, long stableOffset) {
        // Records that were deleted during the fetch are found, and reported, by the next one.
        long start = Math.max(source.start(), Math.min(sourceStart, fetchOffset()));
        boolean isConfirmed = phase != Phase.PROBING && fetchOffset() == offset();
        return with(isConfirmed, copied, target, new Range(start, stableOffset));
    }

    CopyPosition probing() {
        return new CopyPosition(Phase.PROBING, copied, target, source, pace, problem);
    }

    /** The source has deleted the records before that offset. */
    CopyPosition overtaken(long sourceStart) {
        Copied next =
                sourceStart > offset() ? copied.at(Math.min(sourceStart, target.end())) : copied;
        return with(
                false, next, target, new Range(sourceStart, Math.max(source.end(), sourceStart)));
    }

    /** The target has the chunk's records before that offset. */
    CopyPosition advanced(Chunk chunk, long to) {
        Chunk.Batch last = chunk.containing(to - 1);
        Copied next = to > offset() ? copied.at(to) : copied;
        if (to >= offset() && last != null) {
            next = new Copied(to, last.epoch(), last.crc(), copied.newestMs());
        }
        return with(true, next, target, source);
    }

    /**
     * @param chunk what was written up to that offset; null for a skip
     */
    CopyPosition written(@Nullable Chunk chunk, long to, long newestMs, Written log) {
        Copied next = chunk == null ? copied.at(to) : advanced(chunk, to).copied;
        return with(
                chunk != null,
                new Copied(next.offset(), next.lastEpoch(), next.lastCrc(), newestMs),
                new Range(log.startOffset(), log.endOffset()),
                source);
    }

    /** After a write, the target has records that need not be the ones that were sent. */
    CopyPosition toCompare(Written log) {
        return with(true, copied, new Range(log.startOffset(), log.endOffset()), source);
    }

    /**
     * Whether the last batch is not the one that was copied. Only this shows a different
     * transaction marker.
     */
    boolean contradicts(Chunk chunk, boolean isCompacted) {
        Chunk.Batch last = copied.lastEpoch() < 0 ? null : chunk.containing(offset() - 1);
        return last != null
                && (last.epoch() != copied.lastEpoch()
                        || (!isCompacted
                                && last.crc() != 0
                                && copied.lastCrc() != 0
                                && last.crc() != copied.lastCrc()));
    }

    /**
     * @param read a time before the high watermark was read
     */
    CopyPosition withHighWatermark(long highWatermark, Moment read) {
        if (phase == Phase.COPYING && offset() >= highWatermark) {
            return with(Pace.of(read));
        }
        boolean hasMark = pace.markOffset() >= 0;
        if (hasMark && !(isConfirmed() && offset() >= pace.markOffset())) {
            return this;
        }
        return with(
                new Pace(
                        hasMark ? pace.marked() : reached(),
                        Math.max(highWatermark, target.end()),
                        read));
    }

    CopyPosition diverged(String topic, String sentence) {
        String remedy = topic.equals(StateTopics.SCHEMAS) ? SCHEMAS_REMEDY : REMEDY;
        return with(new Problem(Problem.Kind.DIVERGENCE, sentence + remedy));
    }

    /** The source has deleted the records from the target's end to that offset. */
    CopyPosition withGap(long endOffset, long nowMs) {
        return with(new Problem(Problem.Kind.GAP, describeGap(target.end(), endOffset), nowMs));
    }

    /**
     * Whether the source has deleted records that the target lacks, and not as a matter of course.
     */
    static boolean isGap(String topic, long targetEnd, long sourceStart) {
        return sourceStart > targetEnd && !topic.endsWith(PURGED_SUFFIX);
    }

    static String describeGap(long fromOffset, long endOffset) {
        return "The source deleted offsets %d to %d before they were copied. Increase its retention, or keep the mirror running."
                .formatted(fromOffset, endOffset - 1);
    }
}
