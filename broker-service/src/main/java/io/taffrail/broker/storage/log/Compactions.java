package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.BeforeCut;
import io.taffrail.broker.storage.compact.ClosedSegment;
import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.broker.storage.compact.DirtyPart;
import io.taffrail.broker.storage.compact.KeptRecords.Tombstones;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.compact.LogCompaction.Ready;
import io.taffrail.broker.storage.producer.ProducerEntry;
import io.taffrail.broker.storage.read.AbortedBatches;
import io.taffrail.broker.storage.read.Compacted;
import io.taffrail.broker.storage.segment.RetiredSegments;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link LogCompaction} needs of its log: a plan to begin with, its work put in place, and a
 * note of how far the log is clean. Lives on the loop that owns the log.
 */
public final class Compactions {

    private final LogState state;
    private final BeforeCut journal;
    private final SegmentReplacement replacement;
    private final Runnable publish;
    private final Consumer<IOException> onFailure;

    Compactions(
            LogState state,
            BeforeCut journal,
            RetiredSegments retired,
            Runnable publish,
            Consumer<IOException> onFailure) {
        this.state = state;
        this.journal = journal;
        this.replacement = new SegmentReplacement(state, retired);
        this.publish = publish;
        this.onFailure = onFailure;
    }

    /**
     * What a compaction would read, when one is due.
     *
     * @param upToOffset nothing at or above it may go: the high watermark, or the last stable
     *     offset
     * @return null when it is not time yet
     */
    public @Nullable DirtyPart due(long upToOffset, long nowMs) throws IOException {
        List<ClosedSegment> closed = closed();
        var rules = state.config.compaction();
        DirtyPart dirty =
                DirtyPart.of(closed, state.compacted.cleanOffset(), upToOffset, rules, nowMs);
        return !dirty.isEmpty() && dirty.isDue(rules, oldestMs(dirty), nowMs) ? dirty : null;
    }

    private long oldestMs(DirtyPart dirty) throws IOException {
        if (state.config.compaction().lagMaxMs() == Long.MAX_VALUE) {
            return -1;
        }
        for (Segment segment : state.segments) {
            if (segment.baseOffset() >= dirty.fromOffset()) {
                return segment.firstTimestamp();
            }
        }
        return -1;
    }

    /**
     * Those that take no more appends, and that no sync has to do with any more: the log is durable
     * beyond where the next one begins, so a sync that began later has ended.
     */
    private List<ClosedSegment> closed() throws IOException {
        var closed = new ArrayList<ClosedSegment>();
        for (int i = 0; i + 1 < state.segments.size(); i++) {
            Segment segment = state.segments.get(i);
            long endOffset = state.segments.get(i + 1).baseOffset();
            if (endOffset >= state.syncedOffset || state.unsyncedSealed.contains(segment)) {
                break;
            }
            closed.add(
                    new ClosedSegment(
                            segment.baseOffset(),
                            endOffset,
                            segment.sizeBytes(),
                            segment.newestMs()));
        }
        return closed;
    }

    /**
     * Plans the compaction of what {@link #due} gave in the same turn of the loop.
     *
     * @param mayDropTombstones whether every replica is in sync
     */
    public LogCompaction begin(
            DirtyPart dirty, boolean mayDropTombstones, CompactionLimits limits, long nowMs)
            throws IOException {
        List<ClosedSegment> closed = closed();
        closed.removeIf(each -> each.baseOffset() >= dirty.toOffset());
        // What comes behind the dirty part may yet be lost, and a producer go on from before it.
        Map<Long, Long> lastOffsets = new HashMap<>();
        for (ProducerEntry producer : state.producers.entries()) {
            // An epoch that a marker has begun needs no sequence from before.
            if (producer.batchCount() > 0) {
                lastOffsets.put(producer.producerId(), producer.lastOffsetBefore(dirty.toOffset()));
            }
        }
        var tombstones =
                new Tombstones(nowMs, state.config.compaction().tombstoneMs(), mayDropTombstones);
        return new LogCompaction(
                new LogCompaction.Plan(
                        state.disk,
                        state.directory,
                        journal,
                        List.copyOf(state.segments.subList(0, closed.size())),
                        closed,
                        new AbortedBatches(state.view()),
                        dirty,
                        lastOffsets,
                        tombstones,
                        state.config,
                        state.cuts),
                limits);
    }

    /**
     * Puts in place what the compaction has ready.
     *
     * @return false when the log has changed under it, so that it is to be closed
     */
    public boolean replace(LogCompaction by, long nowMs) throws IOException {
        Ready ready = by.ready();
        if (ready == null || by.cuts() != state.cuts) {
            return false;
        }
        long oldBytes = ready.old().stream().mapToLong(Segment::sizeBytes).sum();
        if (!orFail(
                () -> replacement.replace(ready.old(), ready.endOffset(), ready.with(), nowMs))) {
            return false;
        }
        by.saved(oldBytes - ready.with().sizeBytes());
        publish.run();
        return true;
    }

    /**
     * The segments to write anew where one is damaged, in the order in which to read them at other
     * replicas. A segment that was not compacted here may have lost a tombstone for good: another
     * replica need not have it any more, nor what it deletes, so all before it is taken from there
     * too. The newest comes first, since a tombstone that is there then is kept.
     *
     * @return none where the log is not compacted, or the segment may still be written to
     */
    public List<Inspection> toRewrite(Inspection damage) throws IOException {
        var parts = new ArrayList<Inspection>();
        boolean isCompacted = state.config.isCompacted() || state.compacted.cleanOffset() > 0;
        for (ClosedSegment each : isCompacted ? closed() : List.<ClosedSegment>of()) {
            if (each.baseOffset() < damage.segmentBaseOffset()) {
                parts.addFirst(Inspection.of(each.baseOffset()));
            } else if (each.baseOffset() == damage.segmentBaseOffset()) {
                boolean isClean = each.endOffset() <= state.compacted.cleanOffset();
                if (isClean) {
                    return List.of(damage);
                }
                parts.addFirst(Inspection.of(each.baseOffset()));
                return parts;
            }
        }
        return List.of();
    }

    /** Begins to write that segment anew; null when it is gone. */
    public @Nullable SegmentRewrite rewrite(Inspection part) throws IOException {
        return SegmentRewrite.begin(state, replacement, part);
    }

    /** Puts it in the place of the damaged one; false when the log has changed too much. */
    public boolean place(SegmentRewrite whole, long nowMs) throws IOException {
        journal.forgetLog();
        boolean isDone = orFail(() -> whole.place(nowMs));
        publish.run();
        return isDone;
    }

    private interface Replacing {
        boolean replace() throws IOException;
    }

    /** A log whose segments are replaced in part is out of service; the next start finishes it. */
    private boolean orFail(Replacing work) throws IOException {
        try {
            return work.replace();
        } catch (DiskFullException e) {
            throw e;
        } catch (IOException e) {
            onFailure.accept(e);
            throw e;
        }
    }

    /** Notes how far the log is clean by a compaction that has ended. */
    public void end(LogCompaction ended, long nowMs) {
        if (ended.cuts() == state.cuts) {
            state.compacted =
                    new Compacted(
                            ended.cleanOffset(),
                            nowMs,
                            state.compacted.savedBytes() + ended.savedBytes());
            publish.run();
        }
    }
}
