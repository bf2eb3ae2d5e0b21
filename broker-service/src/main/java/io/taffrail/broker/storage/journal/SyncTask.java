package io.taffrail.broker.storage.journal;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.LogFiles;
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
    String log() {
        return log;
    }

    /** The tail if it is all that needs a sync; otherwise, or if unknown, null. */
    @Nullable LogTail tail() {
        return tail;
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
