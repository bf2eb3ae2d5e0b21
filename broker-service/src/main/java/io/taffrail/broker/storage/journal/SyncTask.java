package io.taffrail.broker.storage.journal;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.DiskScheduler;
import io.taffrail.broker.storage.scheduler.DiskWork;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The writes that make a log durable up to an offset. Created and completed on the log's loop. In
 * between, while the log keeps growing, either {@link #run} executes on any thread or {@link
 * Journal#commit} takes its place.
 */
public final class SyncTask {

    private final Disk disk;
    private final Path directory;
    private final String log;
    private final List<AppendFile> files;
    private final boolean isDirectoryDirty;
    private final @Nullable LeaderEpochs epochs;
    private final long upToOffset;

    /** Read by the committing thread; cleared by the log's loop when it truncates the log. */
    private volatile @Nullable LogTail tail;

    private boolean lacksSpace;
    private List<Segment> segments = List.of();
    private boolean isCatchUp;
    private DiskWork.Action addition = () -> {};

    public SyncTask(
            Disk disk,
            Path directory,
            List<AppendFile> files,
            boolean isDirectoryDirty,
            @Nullable LeaderEpochs epochs,
            long upToOffset,
            @Nullable LogTail tail) {
        this.disk = disk;
        this.directory = directory;
        this.files = files;
        this.isDirectoryDirty = isDirectoryDirty;
        this.epochs = epochs;
        this.upToOffset = upToOffset;
        this.log = tail == null ? directory.getFileName().toString() : tail.log();
        this.tail = tail;
    }

    /** The name of the log's directory. */
    public String log() {
        return log;
    }

    /** The tail if it is all that needs a sync; otherwise, or if unknown, null. */
    @Nullable LogTail tail() {
        return tail;
    }

    /**
     * @param written the segments whose files are synced
     * @param isBehind whether the log is a follower's that no acknowledgement waits for
     */
    public void describe(List<Segment> written, boolean isBehind) {
        segments = written;
        isCatchUp = isBehind;
    }

    public boolean isCatchUp() {
        return isCatchUp;
    }

    /** The activity with which {@link #runInTurns} would begin. */
    public DiskActivity activity() {
        if (isCatchUp) {
            return DiskActivity.CATCH_UP;
        }
        return segments.stream().anyMatch(Segment::needsSteps)
                ? DiskActivity.SEGMENT_WRITE
                : DiskActivity.COMMIT;
    }

    /** Adds work to {@link #run}. The task must have no tail. */
    public void add(DiskWork.Action work) {
        addition = work;
    }

    public int tailBytes() {
        LogTail known = tail;
        return known == null ? 0 : known.bytes();
    }

    /**
     * Like {@link #run}, but a large amount is first written in turns, so that other commits pass
     * it.
     */
    public void runInTurns(DiskScheduler scheduler) throws IOException {
        long bytes = 0;
        for (Segment each : segments) {
            (isCatchUp ? DiskActivity.CATCH_UP : DiskActivity.SEGMENT_WRITE)
                    .call(DiskWork.of(each::writeOut));
            bytes += each.unwrittenBytes();
        }
        scheduler.call(
                isCatchUp ? DiskActivity.CATCH_UP : DiskActivity.COMMIT,
                bytes,
                DiskWork.of(this::run));
    }

    /** Invalidates the tail, because the log is about to be truncated. */
    public void dropTail() {
        tail = null;
    }

    /**
     * Syncs the files. A failure is permanent: the disk's contents are then unknown, and a retry
     * could succeed without writing anything.
     */
    public void run() throws IOException {
        if (lacksSpace) {
            throw new DiskFullException(
                    "no space left to finish an earlier change of " + directory);
        }
        for (AppendFile file : files) {
            file.sync();
        }
        addition.run();
        if (epochs != null) {
            // Replacing the checkpoint syncs the directory as well.
            Checkpoint.write(disk, directory.resolve(LogFiles.LEADER_EPOCHS), epochs.toLines());
        } else if (isDirectoryDirty) {
            disk.syncDirectory(directory);
        }
    }

    /** The log end offset when the task was created. */
    public long upToOffset() {
        return upToOffset;
    }

    /** The files do not match the log yet, so {@link #run} must not report them as durable. */
    public void rejectForSpace() {
        lacksSpace = true;
        tail = null;
    }
}
