package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.producer.ProducerSnapshot;
import io.taffrail.broker.storage.producer.ProducerStates;
import io.taffrail.broker.storage.read.AbortedCheck;
import io.taffrail.broker.storage.read.Compacted;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.volume.LogDisk;
import io.taffrail.broker.storage.volume.Volume;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The segments, offsets and epochs of a log, and their transitions. Confined to the loop that owns
 * the log; only {@link PartitionLog} publishes views of it.
 */
final class LogState {

    final LogDisk disk;
    final Path directory;
    final ArrayList<Segment> segments = new ArrayList<>();
    final ProducerStates producers;
    final TailCopy tailCopy = new TailCopy();
    final StartSnapshot startSnapshot = new StartSnapshot();

    final LogErasures erasures;

    private LogConfig config;
    private LeaderEpochs epochs;
    private long logStartOffset;
    private long endOffset;
    private long syncedOffset;

    /** The log start offset that survives a power loss. */
    private long syncedStartOffset;

    private Compacted compacted = Compacted.NEVER;

    /**
     * Incremented when the log is truncated, repaired or closed, or its compaction settings change.
     * This cancels any compaction or repair from an earlier generation. Read by any thread.
     */
    final AtomicInteger generation = new AtomicInteger();

    /** Set at the end of recovery; until then every index is trusted. */
    private AbortedCheck abortedCheck = new AbortedCheck(0);

    /**
     * Whether the log has been modified since it was opened; if not, the files match this state.
     */
    private boolean isTouched;

    /** Whether files were added, renamed or removed since the directory was last synced. */
    private boolean isDirectoryDirty;

    /** The epochs that the checkpoint file holds; compared by identity. */
    private LeaderEpochs syncedEpochs;

    /** Whether any segment has or had aborted transactions. */
    private boolean hasAborted;

    private boolean areProducersKnown = true;

    /** Sealed since the last sync, so that their tails and indexes are not durable yet. */
    final ArrayList<Segment> unsyncedSealed = new ArrayList<>();

    /** The remaining file operations of a truncation or segment swap. They are idempotent. */
    interface Remainder {
        void run() throws IOException;

        /** Whether it proceeds in the background, so that appends and syncs need not finish it. */
        default boolean isInProgress() {
            return false;
        }
    }

    private @Nullable Remainder remainder;

    LogState(
            Volume disk,
            Path directory,
            LogConfig config,
            ProducerStates producers,
            LeaderEpochs epochs) {
        this.disk = new LogDisk(disk);
        this.directory = directory;
        this.config = config;
        this.producers = producers;
        this.epochs = epochs;
        this.syncedEpochs = epochs;
        this.erasures = new LogErasures(this);
    }

    LogConfig config() {
        return config;
    }

    LeaderEpochs epochs() {
        return epochs;
    }

    long logStartOffset() {
        return logStartOffset;
    }

    long endOffset() {
        return endOffset;
    }

    long syncedOffset() {
        return syncedOffset;
    }

    long syncedStartOffset() {
        return syncedStartOffset;
    }

    Compacted compacted() {
        return compacted;
    }

    AbortedCheck abortedCheck() {
        return abortedCheck;
    }

    boolean isTouched() {
        return isTouched;
    }

    boolean isDirectoryDirty() {
        return isDirectoryDirty;
    }

    LeaderEpochs syncedEpochs() {
        return syncedEpochs;
    }

    boolean hasAborted() {
        return hasAborted;
    }

    void touch() {
        isTouched = true;
    }

    void markDirectoryDirty() {
        isDirectoryDirty = true;
    }

    void markAborted() {
        hasAborted = true;
    }

    void onCompacted(Compacted result) {
        compacted = result;
    }

    void markCompactedInPart() {
        compacted = Compacted.IN_PART;
    }

    void limitCompactedTo(long offset) {
        compacted = compacted.truncatedTo(offset);
    }

    /**
     * @param offset the indexes of aborted transactions before it have not been verified
     */
    void resetAbortedCheck(long offset) {
        abortedCheck = new AbortedCheck(offset);
    }

    /** Has no effect if that is already the latest epoch. */
    void addEpoch(int leaderEpoch, long startOffset) {
        epochs = epochs.with(leaderEpoch, startOffset);
    }

    void truncateEpochsTo(long offset) {
        epochs = epochs.truncatedTo(offset);
    }

    void limitEpochsToRecords() {
        epochs = epochs.truncatedTo(endOffset).startingAt(logStartOffset);
    }

    void clearEpochs() {
        epochs = LeaderEpochs.EMPTY;
    }

    void recoverEpochs(LeaderEpochs checkpointed) {
        epochs = checkpointed;
        syncedEpochs = checkpointed;
    }

    void recoverStart(long offset, Compacted checkpointed) {
        logStartOffset = offset;
        compacted = checkpointed;
    }

    /** The checkpoints may be ahead of the records that have survived. */
    void recoverEnd(long offset, long durableOffset) {
        endOffset = offset;
        syncedOffset = durableOffset;
        logStartOffset = Math.min(logStartOffset, offset);
        syncedStartOffset = logStartOffset;
        limitCompactedTo(offset);
    }

    void onAppended(long lastOffset) {
        endOffset = lastOffset + 1;
    }

    /** The sync covers the sealed segments and the directory as they are now. */
    void onSyncStarted() {
        unsyncedSealed.clear();
        isDirectoryDirty = false;
    }

    void onSynced(LeaderEpochs checkpointed, long startOffset, long upToOffset) {
        syncedEpochs = checkpointed;
        syncedStartOffset = startOffset;
        syncedOffset = Math.max(syncedOffset, upToOffset);
    }

    /** Ends the log at the offset, in memory. This cancels a running compaction or repair. */
    void truncateTo(long offset) {
        generation.incrementAndGet();
        endOffset = offset;
        syncedOffset = Math.min(syncedOffset, offset);
        truncateEpochsTo(offset);
        abortedCheck.truncateTo(offset);
        erasures.onTruncated();
        areProducersKnown = false;
    }

    /** While the producers are not known, any record may belong to an open transaction. */
    void setProducersKnown(boolean areKnown) {
        areProducersKnown = areKnown;
    }

    /** Starts an empty log at the segment's base offset, after all other segments were removed. */
    void restartWith(Segment fresh) {
        unsyncedSealed.clear();
        segments.add(fresh);
        logStartOffset = fresh.baseOffset();
        clearEpochs();
        abortedCheck.truncateTo(0);
        producers.clear();
    }

    /** A change of the compaction settings cancels a running compaction. */
    void configure(LogConfig next) {
        if (next.isCompacted() != config.isCompacted()
                || !next.compaction().equals(config.compaction())) {
            generation.incrementAndGet();
        }
        config = next;
        erasures.review();
    }

    /** Hides the records before the offset; false if they were hidden already. */
    boolean startAt(long offset) {
        if (offset <= logStartOffset) {
            return false;
        }
        isTouched = true;
        logStartOffset = Math.min(offset, endOffset);
        epochs = epochs.startingAt(logStartOffset);
        return true;
    }

    Segment active() {
        return segments.get(segments.size() - 1);
    }

    /** The clock also counts, since a timestamp may be missing or in the future. */
    long activeSinceMs(long nowMs) throws IOException {
        Segment active = active();
        long sinceMs = active.usedSinceMs(nowMs);
        return active.firstTimestamp() >= 0 ? Math.min(sinceMs, active.firstTimestamp()) : sinceMs;
    }

    /**
     * Seals the active segment and starts the next one at the end offset.
     *
     * @throws DiskFullException with the log unchanged
     */
    void roll() throws IOException {
        Segment sealed = active();
        sealed.seal();
        writeSnapshot();
        // Create it last, so that a full disk cannot leave an empty segment that later appends
        // would overtake.
        var next = new Segment(disk, directory, endOffset, 0, false, false);
        next.create();
        unsyncedSealed.add(sealed);
        segments.add(next);
        isDirectoryDirty = true;
    }

    /**
     * Brings the files in line with a change that is complete in memory. If the disk is full, the
     * log stays readable, and {@link #finishChange} rejects other changes until this one is done.
     */
    void finishWith(Remainder steps) throws IOException {
        remainder = steps;
        finishChange();
    }

    /**
     * Like {@link #finishWith}, but leaves the steps to their owner; null when it has done them.
     */
    void finishLater(@Nullable Remainder steps) {
        remainder = steps;
    }

    boolean hasOverdueChange() {
        return remainder != null && !remainder.isInProgress();
    }

    /** Enough for work that neither removes nor replaces a segment. */
    void finishOverdueChange() throws IOException {
        if (hasOverdueChange()) {
            finishChange();
        }
    }

    void finishChange() throws IOException {
        Remainder steps = remainder;
        if (steps != null) {
            remainder = null;
            try {
                steps.run();
            } catch (DiskFullException e) {
                remainder = remainder == null ? steps : remainder;
                throw e;
            }
        }
    }

    boolean hasUnfinishedChange() {
        return remainder != null;
    }

    /**
     * Snapshots the producer state at the end offset. On a full disk it is skipped, and recovery
     * reads more.
     */
    void writeSnapshot() throws IOException {
        Path path = LogFiles.path(directory, endOffset, LogFiles.SNAPSHOT);
        try {
            ProducerSnapshot.write(disk, path, producers);
        } catch (DiskFullException e) {
            disk.delete(path);
        }
    }

    /** Deletes the producer snapshots outside the offset range. */
    void deleteSnapshotsOutside(long fromOffset, long toOffset) throws IOException {
        for (String name : disk.list(directory)) {
            long offset = LogFiles.offsetOf(name, LogFiles.SNAPSHOT);
            if (offset >= 0 && (offset < fromOffset || offset > toOffset)) {
                disk.delete(directory.resolve(name));
                // The deletion must be durable before the log grows past that offset again.
                isDirectoryDirty = true;
            }
        }
    }

    List<AppendFile> filesToSync() {
        var files = new ArrayList<AppendFile>(1);
        for (Segment sealed : unsyncedSealed) {
            files.addAll(sealed.filesToSync());
        }
        files.add(active().file());
        return files;
    }

    /** Cancels background work, and closes the files as they are. */
    void close() throws IOException {
        generation.incrementAndGet();
        producers.clear();
        disk.close();
        for (Segment segment : segments) {
            segment.close();
        }
    }

    /** Whether compaction may have removed records, now or under an earlier policy. */
    boolean mayBeCompacted() {
        return config.isCompacted() || compacted.cleanOffset() > 0;
    }

    /** A batch that was copied from another replica may have been compacted there. */
    void noteCompaction(BatchHeader batch) {
        if (compacted.cleanOffset() == 0 && batch.isCompacted()) {
            compacted = Compacted.IN_PART;
        }
    }

    LogView view() {
        return new LogView(
                logStartOffset,
                endOffset,
                syncedOffset,
                areProducersKnown ? producers.transactions().firstOffset() : logStartOffset,
                producers.transactions().openSinceMs(),
                areProducersKnown,
                segments.toArray(Segment[]::new),
                hasAborted,
                abortedCheck,
                epochs,
                compacted,
                erasures.erased());
    }
}
