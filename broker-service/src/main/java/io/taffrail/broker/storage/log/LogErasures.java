package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.TopicErasures;
import io.taffrail.broker.storage.compact.BatchEraser;
import io.taffrail.broker.storage.compact.ClosedSegment;
import io.taffrail.broker.storage.compact.ErasureMark;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.compact.RecordErasure;
import io.taffrail.broker.storage.compact.RecordErasure.Task;
import io.taffrail.broker.storage.read.Erased;
import io.taffrail.broker.storage.segment.Segment;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which erased and purged records a log's segments can still have, and plans their removal.
 * Batches that arrive from other replicas pass through {@link #eraser}, so the cleaner has to
 * search only what the log had when it learned of an erasure.
 *
 * <p>Confined to the loop that owns the log.
 */
final class LogErasures {

    private final LogState state;
    private final int partition;

    private ErasureMark stored = ErasureMark.NONE;
    private TopicErasures known = TopicErasures.NONE;
    private Erased erased = Erased.NEVER;
    private long knownEndOffset;

    /** The batches from here on have passed through the known erasures. */
    private long filteredFromOffset;

    /** Waits until the segment at its start is closed. */
    private @Nullable Task unfinished;

    private long purgedOffset;
    private long purgedMs = Long.MIN_VALUE;

    LogErasures(LogState state) {
        this.state = state;
        this.partition =
                PartitionName.ofDirectory(String.valueOf(state.directory.getFileName()))
                                instanceof PartitionName name
                        ? name.partition()
                        : 0;
    }

    /** Call when the segments have been recovered. */
    void recover() throws IOException {
        onStored(ErasureMark.read(state.disk, state.directory));
    }

    void onStored(ErasureMark mark) {
        stored = mark;
        if (mark.hasGaps() && state.compacted().cleanOffset() == 0) {
            state.markCompactedInPart();
        }
        review();
    }

    /** Follows the log's settings. */
    void review() {
        TopicErasures next = state.config().erasures();
        if (next.lastSequence() > known.lastSequence()) {
            filteredFromOffset = state.endOffset();
        }
        known = next;
        knownEndOffset = known.endOffset(partition, 0, Long.MAX_VALUE);
        long sequence = Math.max(erased.sequence(), stored.sequence());
        if (searchEndOffset(sequence) <= state.segments.getFirst().baseOffset()) {
            sequence = Math.max(sequence, known.lastSequence());
        }
        erased =
                new Erased(
                        sequence,
                        stored.sequence() < known.lastSequence(),
                        Math.min(
                                known.endOffset(partition, sequence, known.hiddenSequence()),
                                filteredFromOffset));
    }

    private long searchEndOffset(long afterSequence) {
        return Math.min(
                known.endOffset(partition, afterSequence, Long.MAX_VALUE), filteredFromOffset);
    }

    Erased erased() {
        return erased;
    }

    long lastSequence() {
        return known.lastSequence();
    }

    /** For the batches of another replica from that offset on; null if no erasure reaches them. */
    @Nullable BatchEraser eraser(long fromOffset) {
        return fromOffset < knownEndOffset ? new BatchEraser(known, partition, 0) : null;
    }

    /** The next task, or null. It must wait if {@link #awaitsRoll}. */
    @Nullable Task due(long nowMs) throws IOException {
        if (unfinished != null) {
            return unfinished;
        }
        if (erased.isBehind()) {
            return new Task(known.lastSequence(), 0, 0, searchEndOffset(erased.sequence()));
        }
        long startOffset = state.syncedStartOffset();
        return isPurgeDue(startOffset, nowMs) ? new Task(0, startOffset, 0, startOffset) : null;
    }

    /** A start offset can move every few seconds, and each pass rewrites a whole segment. */
    private boolean isPurgeDue(long startOffset, long nowMs) throws IOException {
        Segment first = state.segments.getFirst();
        LogConfig config = state.config();
        // Retention deletes a closed segment that has no other records.
        boolean isPartial =
                first.baseOffset() < startOffset
                        && (first == state.active()
                                || state.segments.get(1).baseOffset() > startOffset);
        if (!isPartial || startOffset == purgedOffset || first.sizeBytes() == 0) {
            return false;
        }
        long sinceMs =
                first == state.active()
                        ? Math.min(first.writtenMs(), state.activeSinceMs(nowMs))
                        : first.writtenMs();
        return config.rewritesPurged(Math.max(sinceMs, purgedMs), nowMs);
    }

    /** Whether the task continues in a segment that is not one of these. */
    boolean awaitsRoll(List<ClosedSegment> closed) {
        Task task = unfinished;
        Segment open = state.segments.get(closed.size());
        return task != null && open.baseOffset() <= task.fromOffset() && open.sizeBytes() > 0;
    }

    RecordErasure begin(LogCompaction.Plan plan, Task task) {
        return new RecordErasure(
                plan,
                task,
                new BatchEraser(known, partition, task.startOffset()),
                stored,
                state.syncedStartOffset());
    }

    void end(RecordErasure ended, long nowMs) {
        unfinished = ended.rest();
        if (unfinished == null && ended.task().sequence() == 0) {
            purgedOffset = ended.task().startOffset();
            purgedMs = nowMs;
        }
        onStored(ended.mark());
    }

    /** The offsets of an unfinished task can be assigned again. */
    void onTruncated() {
        unfinished = null;
    }
}
