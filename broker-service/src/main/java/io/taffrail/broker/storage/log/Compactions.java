package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.BeforeTruncation;
import io.taffrail.broker.storage.compact.ClosedSegment;
import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.broker.storage.compact.DirtyPart;
import io.taffrail.broker.storage.compact.KeptRecords.Tombstones;
import io.taffrail.broker.storage.compact.KeyCompaction;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.compact.LogCompaction.Ready;
import io.taffrail.broker.storage.compact.RecordErasure;
import io.taffrail.broker.storage.compact.RetryableBatches;
import io.taffrail.broker.storage.compact.SegmentSwap;
import io.taffrail.broker.storage.read.AbortedBatches;
import io.taffrail.broker.storage.read.Compacted;
import io.taffrail.broker.storage.scheduler.DiskWork;
import io.taffrail.broker.storage.segment.RetiredSegments;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The log's side of a {@link LogCompaction}: plans it, swaps in its output, and records the clean
 * offset. Confined to the loop that owns the log.
 */
public final class Compactions {

    private final LogState state;
    private final LogSync sync;
    private final BeforeTruncation journal;
    private final SegmentReplacement replacement;
    private final Runnable publish;
    private final Consumer<IOException> onFailure;

    Compactions(
            LogState state,
            LogSync sync,
            BeforeTruncation journal,
            RetiredSegments retired,
            Runnable publish,
            Consumer<IOException> onFailure) {
        this.state = state;
        this.sync = sync;
        this.journal = journal;
        this.replacement = new SegmentReplacement(state, retired);
        this.publish = publish;
        this.onFailure = onFailure;
    }

    /**
     * The dirty part, if a compaction is due.
     *
     * @param upToOffset the high watermark or last stable offset; no record at or above it may be
     *     removed
     * @return null if no compaction is due
     */
    public @Nullable DirtyPart due(long upToOffset, long nowMs) throws IOException {
        List<ClosedSegment> closed = closed();
        if (!isStartDurable()) {
            return null;
        }
        var rules = state.config().compaction();
        DirtyPart dirty =
                DirtyPart.of(closed, state.compacted().cleanOffset(), upToOffset, rules, nowMs);
        return !dirty.isEmpty() && dirty.isDue(rules, oldestMs(dirty), nowMs) ? dirty : null;
    }

    /** Rewrites ignore transactions before the start, but a crash would bring them back. */
    private boolean isStartDurable() {
        return state.syncedStartOffset() >= state.logStartOffset();
    }

    private long oldestMs(DirtyPart dirty) throws IOException {
        if (state.config().compaction().lagMaxMs() == Long.MAX_VALUE) {
            return -1;
        }
        Segment first = state.segments.getFirst();
        for (Segment segment : state.segments) {
            first = segment.baseOffset() <= dirty.fromOffset() ? segment : first;
        }
        // As in retention, the file's modification time substitutes for a missing timestamp.
        return first.firstTimestamp() >= 0 ? first.firstTimestamp() : first.lastModifiedMs();
    }

    /** The inactive segments that are completely durable. */
    private List<ClosedSegment> closed() throws IOException {
        finish(state::finishOverdueChange);
        var closed = new ArrayList<ClosedSegment>();
        for (int i = 0; i + 1 < state.segments.size(); i++) {
            Segment segment = state.segments.get(i);
            long endOffset = state.segments.get(i + 1).baseOffset();
            if (endOffset > state.syncedOffset()
                    || state.unsyncedSealed.contains(segment)
                    || sync.isSyncing(segment)) {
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
     * Plans the compaction of the part that {@link #due} returned in the same loop iteration.
     *
     * @param mayDropTombstones whether every replica is in sync
     */
    public LogCompaction begin(
            DirtyPart dirty, boolean mayDropTombstones, CompactionLimits limits, long nowMs)
            throws IOException {
        // The output would have the temporary names of an unfinished swap.
        finish(state::finishChange);
        List<ClosedSegment> closed = closed();
        closed.removeIf(each -> each.baseOffset() >= dirty.toOffset());

        var tombstones =
                new Tombstones(nowMs, state.config().compaction().tombstoneMs(), mayDropTombstones);
        LogCompaction.Plan plan = plan(closed.size(), closed);
        return new LogCompaction(
                plan,
                new KeyCompaction(
                        plan,
                        dirty,
                        new AbortedBatches(state.view()),
                        new RetryableBatches(state.producers.entries(), dirty.toOffset()),
                        tombstones,
                        limits),
                limits);
    }

    private LogCompaction.Plan plan(int segmentCount, List<ClosedSegment> closed) {
        return new LogCompaction.Plan(
                state.disk,
                state.directory,
                journal,
                List.copyOf(state.segments.subList(0, segmentCount)),
                closed,
                state.config(),
                cancellation());
    }

    /**
     * The erased or purged records that are due for removal, or null. Rolls the active segment if
     * an earlier pass has found some there.
     */
    public RecordErasure.@Nullable Task dueErasure(long nowMs) throws IOException {
        RecordErasure.Task task = state.erasures.due(nowMs);
        if (task == null || !state.erasures.awaitsRoll(closed())) {
            return task;
        }
        if (state.active().baseOffset() <= task.fromOffset()) {
            finish(state::roll);
            state.touch();
            publish.run();
        }
        return null;
    }

    /** Plans the task that {@link #dueErasure} returned in the same loop iteration. */
    public LogCompaction begin(RecordErasure.Task task, CompactionLimits limits)
            throws IOException {
        finish(state::finishChange);
        List<ClosedSegment> closed = closed();
        closed.removeIf(each -> each.baseOffset() >= task.toOffset());
        long count =
                state.segments.stream().filter(each -> each.baseOffset() < task.toOffset()).count();
        LogCompaction.Plan plan = plan((int) count, closed);
        return new LogCompaction(plan, state.erasures.begin(plan, task), limits);
    }

    private BooleanSupplier cancellation() {
        int generation = state.generation.get();
        return () -> state.generation.get() != generation;
    }

    /**
     * Swaps in the compaction's finished segment, or does the next step of that swap.
     *
     * @return false if the log has changed in the meantime, so that the compaction must be closed
     */
    public boolean replace(LogCompaction compaction, long nowMs) throws IOException {
        if (compaction.isCancelled()) {
            return false;
        }
        if (compaction.swap() instanceof SegmentSwap swap) {
            finish(swap::advance);
            return true;
        }
        Ready ready = compaction.ready();
        if (ready == null) {
            return false;
        }
        if (compaction.cleaning() instanceof RecordErasure erasure) {
            state.erasures.onStored(erasure.mark());
            if (ready.endOffset() <= state.segments.getFirst().baseOffset()) {
                // Starting again could take longer than the next deletion by retention.
                return true;
            }
        }
        long oldBytes = ready.old().stream().mapToLong(Segment::sizeBytes).sum();
        return orFail(() -> {
            SegmentSwap swap =
                    replacement.begin(ready.old(), ready.endOffset(), ready.replacement(), nowMs);
            if (swap != null) {
                compaction.onSwapped(swap, oldBytes - ready.replacement().sizeBytes());
                publish.run();
            }
            return swap != null;
        });
    }

    /**
     * Starts planning a repair that replaces whole segments, and cancels a running compaction.
     *
     * @param hasMismatch whether another replica has a different batch at that offset
     * @return null if the log is not compacted and the damaged batch can be replaced in place
     */
    public @Nullable RewritePlan planRewrite(Inspection damage, boolean hasMismatch)
            throws IOException {
        if (!state.mayBeCompacted() && !new SegmentRepair(state).endsEarly(damage)) {
            if (!hasMismatch) {
                return null;
            }
            // One of the replicas was compacted under an earlier policy.
            state.markCompactedInPart();
        }
        state.generation.incrementAndGet();
        return new RewritePlan(state, damage, cancellation());
    }

    /**
     * The segments of a complete plan, newest first: if the other replica drops a tombstone in the
     * meantime, its value is gone there before that segment is read.
     *
     * @return empty while any of them is not closed and durable; the active segment is rolled for
     *     that purpose
     */
    public List<Inspection> toRewrite(RewritePlan plan) throws IOException {
        List<ClosedSegment> closed = closed();
        if (plan.last() == state.active() && state.active().sizeBytes() > 0) {
            state.roll();
            state.touch();
            publish.run();
        }
        return plan.parts(closed);
    }

    /** Starts rewriting that segment; null if it no longer exists. */
    public @Nullable SegmentRewrite rewrite(Inspection part) throws IOException {
        finish(state::finishChange);
        return SegmentRewrite.begin(state, replacement, part);
    }

    /**
     * Swaps in the segments, the damaged one last: after a crash in between, readers and compaction
     * find the damage and the repair restarts.
     *
     * @return false, with nothing replaced, if the log has changed in the meantime or its start
     *     offset is not durable yet
     */
    public boolean swapIn(RewritePlan plan, Collection<SegmentRewrite> complete, long nowMs)
            throws IOException {
        if (plan.isCancelled()
                || !isStartDurable()
                || !complete.stream().allMatch(SegmentRewrite::isCurrent)) {
            return false;
        }
        // The copy may have values whose tombstones must stay until they are compacted again.
        // Nothing precedes offset 0, and a positive offset records that the log was compacted.
        long cleanOffset = Math.max(1, plan.fromOffset());
        state.generation.incrementAndGet();
        state.limitCompactedTo(cleanOffset);
        publish.run();
        journal.lowerCleanOffset(cleanOffset);
        journal.forgetLog();
        // The new segments have no index of aborted transactions, and retained records may need
        // one.
        state.resetAbortedCheck(state.endOffset());
        var ordered = new ArrayList<>(complete);
        ordered.sort(
                Comparator.comparing(
                        each -> each.baseOffset() == plan.damage().segmentBaseOffset()));
        try {
            for (SegmentRewrite each : ordered) {
                orFail(() -> each.swapIn(nowMs));
            }
        } finally {
            publish.run();
        }
        return true;
    }

    private void finish(DiskWork.Action steps) throws IOException {
        orFail(DiskWork.of(steps));
    }

    /** A partially completed replacement takes the log offline; the next start finishes it. */
    private boolean orFail(DiskWork<Boolean> work) throws IOException {
        try {
            return work.call();
        } catch (DiskFullException e) {
            throw e;
        } catch (IOException e) {
            onFailure.accept(e);
            throw e;
        }
    }

    /** Records the result of a completed pass. */
    public void end(LogCompaction ended, long nowMs) {
        if (ended.isCancelled()) {
            return;
        }
        switch (ended.cleaning()) {
            case KeyCompaction keys ->
                    state.onCompacted(
                            new Compacted(
                                    keys.cleanOffset(),
                                    nowMs,
                                    state.compacted().savedBytes() + ended.savedBytes()));
            case RecordErasure erasure -> state.erasures.end(erasure, nowMs);
        }
        publish.run();
    }
}
