package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.BeforeTruncation;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.NameTakenException;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves logs, or parts of them, out of and into a log directory. It keeps the journal and the
 * checkpoints consistent, because both identify a log only by name. Call on the loop that owns the
 * log.
 */
public final class LogMoves {

    private final Disk disk;
    private final LogDirectory owner;
    private final Path path;
    private final Journal journal;
    private final DirectoryNames names;
    private final StrayLogs strays;
    private final PartitionDirectories directories;
    private final DirectoryCheckpoints checkpoints;
    private final Map<PartitionName, UUID> topicIds;
    private final Map<PartitionName, PartitionLog> openLogs;

    LogMoves(
            Disk disk,
            LogDirectory owner,
            PartitionDirectories directories,
            DirectoryCheckpoints checkpoints,
            Map<PartitionName, UUID> topicIds,
            Map<PartitionName, PartitionLog> openLogs) {
        this.disk = disk;
        this.owner = owner;
        this.path = owner.path();
        this.journal = owner.journal();
        this.names = owner.names();
        this.strays = owner.strays();
        this.directories = directories;
        this.checkpoints = checkpoints;
        this.topicIds = topicIds;
        this.openLogs = openLogs;
    }

    /** Drops the checkpoints of logs that are not here. */
    public void forgetMissingLogs(Predicate<PartitionName> which) {
        checkpoints.forgetAll(name -> !topicIds.containsKey(name) && which.test(name));
    }

    /** Drops the checkpoints of one log if it is not here. */
    public void forgetMissingLog(PartitionName partition) {
        if (!topicIds.containsKey(partition)) {
            checkpoints.forget(partition);
        }
    }

    BeforeTruncation beforeTruncation(PartitionName partition) {
        return new BeforeTruncation() {
            @Override
            public void lowerRecoveryPoint(long offset) throws IOException {
                forgetLog();
                checkpoints.beforeTruncation(partition, offset, openLogs.get(partition));
            }

            @Override
            public void lowerCleanOffset(long offset) throws IOException {
                checkpoints.lowerCleanOffset(partition, offset);
            }

            @Override
            public void forgetLog() throws IOException {
                journal.forget(partition.directoryName());
            }

            @Override
            public void eraseJournal() {
                journal.requestErasure();
            }
        };
    }

    /**
     * Sets aside any directory with the partition's name, because it is not known to be its log.
     *
     * @throws NameTakenException if it is the log of another partition
     */
    void makeRoomFor(PartitionName partition) throws IOException {
        names.claim(partition);
        Path directory = path.resolve(partition.directoryName());
        if (PartitionDirectories.hasContent(disk, directory)) {
            strays.setAside(
                    partition,
                    null,
                    "it has no topic id, and " + partition + " needs its directory name");
        } else if (names.ignoresCase() && disk.exists(directory)) {
            // An interrupted creation may have spelled it differently, and a start reads the name.
            PartitionDirectories.delete(disk, directory);
        }
        strays.forget(name -> names.isOf(partition, name));
        checkpoints.beforeCreation(partition);
    }

    /** Closes and deletes a log. Its loop must have stopped using it. */
    void deleteLog(PartitionName partition) throws IOException {
        UUID topicId = release(partition);
        if (topicId != null) {
            journal.requestErasure();
            try {
                directories.remove(
                        partition.directoryName(),
                        PartitionDirectories.retiredName(partition, topicId));
            } catch (DiskFullException e) {
                deleteInPlace(path.resolve(partition.directoryName()));
            }
        }
        names.release(partition);
        checkpoints.forget(partition);
    }

    /** Needs no free space. The topic ID is deleted first, so a crash leaves a stray log. */
    private void deleteInPlace(Path directory) throws IOException {
        if (disk.exists(directory)) {
            disk.delete(directory.resolve(LogFiles.PARTITION_METADATA));
            disk.syncDirectory(directory);
            PartitionDirectories.delete(disk, directory);
            disk.syncDirectory(path);
        }
    }

    /** Like {@link #deleteLog}, but keeps the files as a stray log. */
    public void setAside(PartitionName partition, String why) throws IOException {
        UUID topicId = release(partition);
        if (topicId != null) {
            strays.setAside(partition, topicId, why);
        }
        names.release(partition);
        checkpoints.forget(partition);
    }

    private @Nullable UUID release(PartitionName partition) throws IOException {
        if (!owner.isOffline()) {
            journal.forget(partition.directoryName());
        }
        PartitionLog log = openLogs.remove(partition);
        if (log != null) {
            log.closeFiles();
        }
        return topicIds.remove(partition);
    }

    /** Copies an open log's records from the offset on to a stray log. */
    public void preserve(PartitionName partition, long fromOffset, String why) throws IOException {
        var view = Objects.requireNonNull(openLogs.get(partition)).view();
        strays.copyRecords(
                partition,
                Objects.requireNonNull(topicIds.get(partition)),
                view,
                Math.max(fromOffset, view.logStartOffset()),
                why);
    }

    /**
     * Keeps a copy of a log that could not be opened, from its damaged segment on. The next {@link
     * #openLog} truncates the log at the damage.
     */
    public void salvage(PartitionName partition, DamagedLogException damage) throws IOException {
        long base = Math.max(0, damage.segmentBaseOffset());
        strays.copySegments(
                partition,
                Objects.requireNonNull(topicIds.get(partition)),
                base,
                String.valueOf(damage.getMessage()));
        checkpoints.beforeTruncation(partition, base, null);
        checkpoints.opened(partition);
    }

    /** Makes one of this directory's stray logs the log of a partition that has none. */
    public void adopt(StrayLog stray, PartitionName partition, UUID topicId) throws IOException {
        Path directory = path.resolve(partition.directoryName());
        names.claim(partition);
        if (!stray.path().equals(directory)) {
            if (names.isOf(partition, String.valueOf(stray.path().getFileName()))) {
                names.release(partition);
                throw new IOException(
                        "%s differs from %s only in letter case, which its file system ignores. Adopt it into a topic with another name."
                                .formatted(stray.path(), partition));
            }
            makeRoomFor(partition);
            disk.delete(directory);
        }
        checkpoints.beforeCreation(partition);
        PartitionMetadata.create(disk, stray.path(), topicId);
        disk.rename(stray.path(), directory);
        disk.syncDirectory(path);
        strays.adopted(stray);
        // Damage before the last segment must not be mistaken for a torn write and truncated.
        checkpoints.assumeDurable(
                partition,
                disk.list(directory).stream()
                        .mapToLong(name -> LogFiles.offsetOf(name, LogFiles.LOG))
                        .max()
                        .orElse(0));
        topicIds.put(partition, topicId);
    }
}
