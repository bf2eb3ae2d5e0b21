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
 * The mutable state of a log, shared by the classes that append, sync, apply retention and
 * truncate. All of them run on the loop that owns the log; only {@link PartitionLog} publishes
 * views of it.
 */
final class LogState {

    final LogDisk disk;
    final Path directory;
    final ArrayList<Segment> segments = new ArrayList<>();
    final ProducerStates producers;
    final TailCopy tailCopy = new TailCopy();

    LogConfig config;
    LeaderEpochs epochs;
    long logStartOffset;
    long endOffset;
    long syncedOffset;

    /** The log start offset that survives a power loss. */
    long syncedStartOffset;

    Compacted compacted = Compacted.NEVER;

    /**
     * Incremented when the log is truncated, repaired or closed, or its compaction settings change.
     * This cancels any compaction or repair from an earlier generation. Read by any thread.
     */
    final AtomicInteger generation = new AtomicInteger();

    /** Set at the end of recovery; until then every index is trusted. */
    AbortedCheck abortedCheck = new AbortedCheck(0);

    /**
     * Whether the log has been modified since it was opened; if not, the files match this state.
     */
    boolean isTouched;

    /** Whether files were added, renamed or removed since the directory was last synced. */
    boolean isDirectoryDirty;

    /** The epochs that the checkpoint file holds; compared by identity. */
    LeaderEpochs syncedEpochs;

    /** Whether any segment has or had aborted transactions. */
    boolean hasAborted;

    /** Sealed since the last sync, so that their tails and indexes are not durable yet. */
    final ArrayList<Segment> unsyncedSealed = new ArrayList<>();

    /** The remaining file operations of a truncation or segment swap. They are idempotent. */
    interface Remainder {
        void run() throws IOException;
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
    }

    /** A change of the compaction settings cancels a running compaction. */
    void configure(LogConfig next) {
        if (next.isCompacted() != config.isCompacted()
                || !next.compaction().equals(config.compaction())) {
            generation.incrementAndGet();
        }
        config = next;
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
        if (compacted.cleanOffset() == 0 && Compacted.hasChanged(batch)) {
            compacted = Compacted.IN_PART;
        }
    }

    LogView view() {
        return new LogView(
                logStartOffset,
                endOffset,
                syncedOffset,
                producers.transactions().firstOffset(),
                producers.transactions().openSinceMs(),
                segments.toArray(Segment[]::new),
                hasAborted,
                abortedCheck,
                epochs,
                compacted);
    }
}
