package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.journal.LogTail;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.kernel.fault.Invariant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tracks which part of a log is durable. Confined to the loop that owns the log. */
final class LogSync {

    private final LogState state;
    private final String name;
    private @Nullable SyncTask running;

    /** Whether the last sync failed on a full disk. */
    boolean lacksSpace;

    /** Whether the log is a follower's that ends before the high watermark. */
    boolean isCatchingUp;

    /** The segments whose files the running task uses. */
    private final List<Segment> pinned = new ArrayList<>();

    /** The lowest offset to which the log was truncated while the task ran. */
    private long truncatedAtOffset = Long.MAX_VALUE;

    /** The active segment at the last sync, and its durable size. */
    private @Nullable Segment durableSegment;

    private long durableBytes;

    // The values that apply once the running task completes.
    private @Nullable Segment pendingSegment;
    private long pendingBytes;
    private LeaderEpochs pendingEpochs = LeaderEpochs.EMPTY;
    private long pendingStartOffset;

    LogSync(LogState state) {
        this.state = state;
        this.name = state.directory.getFileName().toString();
    }

    /**
     * Whether a crash would lose anything. A new log without writes does not count, nor does an
     * epoch without records, which recovery drops anyway. Otherwise a leader change of thousands of
     * partitions would cost as many syncs.
     */
    boolean isDirty() {
        boolean hasNewNames =
                state.isDirectoryDirty() && (state.isTouched() || state.endOffset() > 0);
        return state.syncedOffset() < state.endOffset()
                || hasNewNames
                || hasNewStart()
                || hasNewEpochs();
    }

    private boolean hasNewStart() {
        return state.syncedStartOffset() != state.logStartOffset();
    }

    private boolean isCheckpointCurrent() {
        return state.syncedEpochs() == state.epochs() && !hasNewStart();
    }

    /**
     * Recovery reads the log start offset from the first line of the epoch checkpoint. A log
     * without records may have no epoch: it gets a line for epoch 0, which recovery drops like
     * every epoch without a record.
     */
    private LeaderEpochs checkpoint() {
        long start = state.logStartOffset();
        boolean lacksLine = state.epochs().size() == 0 && start > 0 && start >= state.endOffset();
        return lacksLine ? state.epochs().with(0, start) : state.epochs().startingAt(start);
    }

    private boolean hasNewEpochs() {
        return state.syncedEpochs() != state.epochs()
                && !state.epochs()
                        .truncatedTo(state.endOffset())
                        .isSameAs(state.syncedEpochs().truncatedTo(state.endOffset()));
    }

    boolean isRunning() {
        return running != null;
    }

    /** Starts a sync; null if everything is durable or a task is already running. */
    @Nullable SyncTask begin() {
        if (running != null || !isDirty()) {
            return null;
        }
        var task =
                new SyncTask(
                        state.disk,
                        state.directory,
                        state.filesToSync(),
                        state.isDirectoryDirty(),
                        isCheckpointCurrent() ? null : checkpoint(),
                        state.endOffset(),
                        tail());
        if (state.hasOverdueChange()) {
            task.rejectForSpace();
        }
        state.tailCopy.clear();
        pendingEpochs = state.epochs();
        pendingStartOffset = state.logStartOffset();
        pendingSegment = state.active();
        pendingBytes = pendingSegment.sizeBytes();
        pinned.addAll(state.unsyncedSealed);
        pinned.add(pendingSegment);
        pinned.forEach(Segment::pin);
        task.describe(List.copyOf(pinned), isCatchingUp);
        if (hasNewStart() && state.config().tier() != null) {
            task.add(state.startSnapshot.earlySync(state));
        }
        state.onSyncStarted();
        truncatedAtOffset = Long.MAX_VALUE;
        running = task;
        return task;
    }

    private @Nullable LogTail tail() {
        Segment active = state.active();
        boolean isTailAll =
                active == durableSegment
                        && active.sizeBytes() > durableBytes
                        && state.unsyncedSealed.isEmpty()
                        && !state.isDirectoryDirty()
                        && isCheckpointCurrent();
        return isTailAll
                ? new LogTail(
                        name,
                        active,
                        durableBytes,
                        Math.toIntExact(active.sizeBytes() - durableBytes),
                        state.tailCopy.from(active, durableBytes))
                : null;
    }

    /**
     * Called when the task failed on a full disk. Nothing counts as durable until a later task
     * succeeds.
     */
    void abandon(SyncTask task) {
        Invariant.check(
                task == running,
                "abandoned a sync to %d that was never started",
                task.upToOffset());
        for (Segment each : pinned) {
            if (each != state.active()
                    && state.segments.contains(each)
                    && !state.unsyncedSealed.contains(each)) {
                state.unsyncedSealed.add(each);
            }
        }
        end();
        durableSegment = null;
        lacksSpace = true;
        state.markDirectoryDirty();
    }

    void complete(SyncTask task) {
        Invariant.check(
                task == running,
                "completed a sync to %d that was never started",
                task.upToOffset());
        end();
        lacksSpace = false;
        state.onSynced(
                pendingEpochs, pendingStartOffset, Math.min(task.upToOffset(), truncatedAtOffset));
        durableSegment = truncatedAtOffset == Long.MAX_VALUE ? pendingSegment : null;
        durableBytes = pendingBytes;
    }

    private void end() {
        running = null;
        pinned.forEach(Segment::unpin);
        pinned.clear();
    }

    /** Whether the running task has yet to make the segment durable. */
    boolean isSyncing(Segment segment) {
        return pinned.contains(segment);
    }

    /** Call before a truncation, so that no more of the log's data enters the journal. */
    void beforeTruncation() {
        state.tailCopy.clear();
        durableSegment = null;
        if (running != null) {
            running.dropTail();
        }
    }

    /**
     * Call after a truncation: data that a running task syncs beyond the offset is no longer in the
     * log.
     */
    void onTruncated(long offset) {
        truncatedAtOffset = Math.min(truncatedAtOffset, offset);
    }
}
