package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.Compacted;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Three offsets for each partition of a directory, each in an {@link OffsetCheckpoint}: the
 * recovery point ({@code recovery-point-offset-checkpoint}), the log start offset ({@code
 * log-start-offset-checkpoint}) and the high watermark ({@code replication-offset-checkpoint}).
 * {@link CompactionCheckpoint} is written with them.
 *
 * <p>Crash safety: see {@link Checkpoint}. An outdated file is safe; recovery only reads more.
 */
final class DirectoryCheckpoints {

    private static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
    private static final String LOG_STARTS = "log-start-offset-checkpoint";
    private static final String HIGH_WATERMARKS = "replication-offset-checkpoint";

    private final OffsetCheckpoint recoveryPoints;
    private final OffsetCheckpoint logStarts;
    private final OffsetCheckpoint highWatermarks;

    private final CompactionCheckpoint compactions;

    /**
     * Each log's view from before a truncation, whose offsets must not be checkpointed any more.
     */
    private final Map<PartitionName, LogView> viewsBeforeTruncation = new HashMap<>();

    /** Logs opened since startup, for which the previous clean shutdown no longer counts. */
    private final Set<PartitionName> opened = ConcurrentHashMap.newKeySet();

    /** Removed from memory but still in the files. */
    private final Set<PartitionName> forgotten = new HashSet<>();

    /** Whether the file has a higher recovery point than memory, because the disk was full. */
    private boolean hasUnwrittenTruncation;

    private DirectoryCheckpoints(Disk disk, Path directory) throws IOException {
        this.compactions = CompactionCheckpoint.read(disk, directory);
        this.recoveryPoints = OffsetCheckpoint.read(disk, directory.resolve(RECOVERY_POINTS));
        this.logStarts = OffsetCheckpoint.read(disk, directory.resolve(LOG_STARTS));
        this.highWatermarks = OffsetCheckpoint.read(disk, directory.resolve(HIGH_WATERMARKS));
    }

    static DirectoryCheckpoints read(Disk disk, Path directory) throws IOException {
        return new DirectoryCheckpoints(disk, directory);
    }

    long recoveryPoint(PartitionName partition) {
        return recoveryPoints.getOrDefault(partition, 0L);
    }

    long logStartOffset(PartitionName partition) {
        return logStarts.getOrDefault(partition, 0L);
    }

    long highWatermark(PartitionName partition) {
        return highWatermarks.getOrDefault(partition, 0L);
    }

    boolean wasOpened(PartitionName partition) {
        return opened.contains(partition);
    }

    void opened(PartitionName partition) {
        opened.add(partition);
    }

    Compacted compacted(PartitionName partition) {
        return compactions.of(partition);
    }

    synchronized void note(PartitionName partition, PartitionLog log) {
        LogView view = log.view();
        if (viewsBeforeTruncation.get(partition) == view) {
            return;
        }
        viewsBeforeTruncation.remove(partition);
        recoveryPoints.put(partition, view.syncedOffset());
        logStarts.put(partition, view.logStartOffset());
        compactions.note(partition, view.compacted());
    }

    /**
     * Lowers the checkpoints before the log is truncated there. Durable on return.
     *
     * @param log null while it is being opened
     */
    synchronized void beforeTruncation(
            PartitionName partition, long offset, @Nullable PartitionLog log) throws IOException {
        if (log != null) {
            viewsBeforeTruncation.put(partition, log.view());
        }
        compactions.lower(partition, offset);
        if (offset < recoveryPoint(partition)) {
            recoveryPoints.put(partition, offset);
            hasUnwrittenTruncation = true;
        }
        if (hasUnwrittenTruncation) {
            recoveryPoints.write();
            hasUnwrittenTruncation = false;
        }
    }

    synchronized void lowerCleanOffset(PartitionName partition, long offset) throws IOException {
        compactions.lower(partition, offset);
    }

    synchronized void noteHighWatermark(PartitionName partition, long offset) {
        if (offset >= 0) {
            highWatermarks.put(partition, offset);
        }
    }

    synchronized void forgetAll(Predicate<PartitionName> which) {
        Stream.of(recoveryPoints, logStarts, highWatermarks)
                .flatMap(offsets -> offsets.partitions().stream())
                .filter(which)
                .toList()
                .forEach(this::forget);
    }

    /**
     * Call before creating a log with this name. The files contain no topic ID, so an earlier log's
     * offsets must be removed from them before a crash can apply those to the new log.
     */
    synchronized void beforeCreation(PartitionName partition) throws IOException {
        forget(partition);
        if (forgotten.contains(partition)) {
            write();
        }
    }

    /** Treats the log as durable up to that offset, until it is opened. */
    synchronized void assumeDurable(PartitionName partition, long offset) {
        recoveryPoints.put(partition, offset);
        opened.add(partition);
    }

    Checkpointed of(PartitionName partition) {
        long end = recoveryPoint(partition);
        return new Checkpointed(
                logStarts.getOrDefault(partition, -1L),
                end,
                Math.min(end, highWatermark(partition)));
    }

    synchronized void forget(PartitionName partition) {
        boolean isStored = recoveryPoints.remove(partition);
        isStored |= logStarts.remove(partition);
        isStored |= highWatermarks.remove(partition);
        if (isStored || compactions.of(partition) != Compacted.NEVER) {
            forgotten.add(partition);
        }
        viewsBeforeTruncation.remove(partition);
        compactions.forget(partition);
        opened.remove(partition);
    }

    synchronized void write() throws IOException {
        recoveryPoints.write();
        logStarts.write();
        highWatermarks.write();
        compactions.write();
        forgotten.clear();
    }
}
