package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.NameTakenException;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.JournalReplay;
import io.taffrail.broker.storage.log.LogRecovery;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.broker.storage.volume.Volume;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.fault.Invariant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A directory of partition logs on one disk, locked by one node. Opening it reads only names and
 * checkpoints; a log is opened on first use. If the disk fails, the directory and all its
 * partitions go offline permanently, and other directories remain in service.
 *
 * <p>Thread-safe, but opening, closing and deleting the same partition must not overlap.
 */
public final class LogDirectory {

    static final String LOCK_FILE = ".lock";
    static final String CLEAN_FILE = ".clean-shutdown";

    private final Volume disk;
    private final Path path;
    private final DirectoryIdentity identity;
    private final Disk.DirectoryLock lock;
    private final boolean wasClean;
    private final Consumer<LogDirectory> onOffline;
    private final DamagedJournals damagedJournals;
    private final Map<PartitionName, UUID> topicIds = new ConcurrentHashMap<>();
    private final Map<PartitionName, PartitionLog> openLogs = new ConcurrentHashMap<>();
    private final PartitionDirectories directories;
    private final DirectoryNames names;
    private final StrayLogs strays;
    private final LogMoves moves;
    private final DirectoryCheckpoints checkpoints;
    private final Journal journal;
    private final AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
    private JournalReplay.Replayed replayed = JournalReplay.Replayed.NOTHING;
    private volatile boolean hasUncleanLog;

    private LogDirectory(
            Volume disk,
            Path path,
            DirectoryIdentity identity,
            Disk.DirectoryLock lock,
            boolean wasClean,
            Journal journal,
            Consumer<LogDirectory> onOffline)
            throws IOException {
        this.disk = disk;
        this.path = path;
        this.identity = identity;
        this.lock = lock;
        this.wasClean = wasClean;
        this.journal = journal;
        this.onOffline = onOffline;

        this.directories = new PartitionDirectories(disk, path);
        this.names = new DirectoryNames(disk, path);
        this.strays = new StrayLogs(disk, path);
        this.damagedJournals = new DamagedJournals(disk, path, strays);
        this.checkpoints = DirectoryCheckpoints.read(disk, path);
        this.moves = new LogMoves(disk, this, directories, checkpoints, topicIds, openLogs);
    }

    /**
     * Locks and reads the directory, creating it if necessary, and replays the journal into its
     * logs after a crash.
     *
     * @param ids supplies globally unique IDs for a new directory and for each journal
     * @param onOffline called once, on the thread that encountered the failure
     */
    public static LogDirectory open(
            Disk disk,
            Path path,
            int nodeId,
            String clusterId,
            Supplier<UUID> ids,
            Consumer<LogDirectory> onOffline)
            throws IOException {
        return open(
                disk,
                path,
                nodeId,
                clusterId,
                ids,
                onOffline,
                Journal.Size.DEFAULT,
                VolumeLimits.none());
    }

    /** Opens the directory with explicit limits and journal size. */
    public static LogDirectory open(
            Disk device,
            Path path,
            int nodeId,
            String clusterId,
            Supplier<UUID> ids,
            Consumer<LogDirectory> onOffline,
            Journal.Size journalSize,
            VolumeLimits limits)
            throws IOException {
        device.createDirectories(path);
        Disk.DirectoryLock lock = device.lock(path.resolve(LOCK_FILE));
        try {
            var disk = new Volume(device, path, limits);
            var identity = DirectoryIdentity.claim(disk, path, nodeId, clusterId, ids);
            Path cleanFile = path.resolve(CLEAN_FILE);
            boolean wasClean = disk.exists(cleanFile);
            var journal =
                    new Journal(disk, path, ids.get(), journalSize.within(disk.totalBytes(path)));
            var directory =
                    new LogDirectory(disk, path, identity, lock, wasClean, journal, onOffline);
            // From here on, a shutdown is unclean unless close() completes.
            disk.delete(cleanFile);
            disk.syncDirectory(path);
            directory.topicIds.putAll(directory.directories.load());
            for (PartitionName each : directory.topicIds.keySet()) {
                directory.names.claim(each);
            }
            directory.directories.unrecognized().forEach(directory.strays::found);
            directory.replayJournal(ids);
            return directory;
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    /** After a clean shutdown, the journal has nothing that the logs lack. */
    private void replayJournal(Supplier<UUID> ids) throws IOException {
        if (!disk.exists(path.resolve(Journal.DIRECTORY))) {
            return;
        }
        if (!wasClean) {
            replayed = new JournalReplay(disk, path, this::holdsDirectory).replay();
        }
        if (replayed.damage() == null) {
            removeJournal();
        } else {
            damagedJournals.keepCurrent(ids.get());
        }
    }

    private boolean holdsDirectory(String name) {
        PartitionName partition = PartitionName.ofDirectory(name);
        return partition != null && holds(partition);
    }

    /** Atomic, because a journal that has lost its last discard entries must not be replayed. */
    private void removeJournal() throws IOException {
        directories.remove(Journal.DIRECTORY, Journal.DIRECTORY);
    }

    /** The result of the journal replay at startup. */
    public JournalReplay.Replayed replayed() {
        return replayed;
    }

    /** The journal, which makes the tails of open logs durable together. */
    public Journal journal() {
        return journal;
    }

    public Volume volume() {
        return disk;
    }

    public DamagedJournals damagedJournals() {
        return damagedJournals;
    }

    public Path path() {
        return path;
    }

    public UUID directoryId() {
        return identity.directoryId();
    }

    /** Whether the directory was last closed cleanly. */
    public boolean wasClean() {
        return wasClean;
    }

    /** Why the directory is offline, or null if it is online. */
    public @Nullable IOException failure() {
        return failure.get();
    }

    public boolean isOffline() {
        return failure.get() != null;
    }

    /** The partitions in this directory and their topic IDs. Opens no log. */
    public Map<PartitionName, UUID> partitions() {
        // The order of Map.copyOf differs between JVMs, and a simulation must repeat.
        return new HashMap<>(topicIds);
    }

    /** The topic ID of the partition's local files, or null if it has none here. */
    public @Nullable UUID topicId(PartitionName partition) {
        return topicIds.get(partition);
    }

    public boolean holds(PartitionName partition) {
        return topicIds.containsKey(partition);
    }

    /**
     * Whether retention or compaction may have work to do in a closed log, or it has spare space.
     */
    public boolean needsCleanup(PartitionName partition, LogConfig config, long nowMs)
            throws IOException {
        Path directory = path.resolve(partition.directoryName());
        long startOffset = checkpoints.logStartOffset(partition);
        return ClosedLog.exceedsRetention(disk, directory, startOffset, config, nowMs)
                || config.isCompacted()
                        && ClosedLog.hasDirty(
                                disk, directory, checkpoints.compacted(partition).cleanOffset())
                || config.hasCompactionDeadline() && ClosedLog.hasActiveRecords(disk, directory)
                || ClosedLog.hasPurged(disk, directory, startOffset, config, nowMs)
                || ClosedLog.hasSpareSpace(disk, directory);
    }

    /** Reads the size of a log that is not open from its files. */
    public long closedSizeBytes(PartitionName partition) throws IOException {
        return ClosedLog.sizeBytes(disk, path.resolve(partition.directoryName()));
    }

    public int partitionCount() {
        return topicIds.size();
    }

    public boolean isOpen(PartitionName partition) {
        return openLogs.containsKey(partition);
    }

    public Map<PartitionName, PartitionLog> openLogs() {
        return Map.copyOf(openLogs);
    }

    /** The high watermark at the last checkpoint, or 0. */
    public long checkpointedHighWatermark(PartitionName partition) {
        return checkpoints.highWatermark(partition);
    }

    public Checkpointed checkpointed(PartitionName partition) {
        return checkpoints.of(partition);
    }

    public LogMoves moves() {
        return moves;
    }

    DirectoryNames names() {
        return names;
    }

    /** Whether names that differ only in letter case lead to the same directory. */
    public boolean ignoresCase() {
        return names.ignoresCase();
    }

    public StrayLogs strays() {
        return strays;
    }

    /**
     * Opens a partition's log, creating it if necessary.
     *
     * @throws IOException if the directory is offline, the disk fails, or the existing data is
     *     damaged or belongs to another topic with the same name
     */
    public PartitionLog openLog(
            PartitionName partition, UUID topicId, LogConfig config, BatchValidator validator)
            throws IOException {
        IOException earlier = failure.get();
        if (earlier != null) {
            throw new IOException(path + " is offline: " + earlier.getMessage(), earlier);
        }
        Invariant.check(!openLogs.containsKey(partition), "the log of %s is open", partition);
        UUID known = topicIds.get(partition);
        if (known != null && !known.equals(topicId)) {
            throw new IOException(
                    ("%s in %s belongs to topic id %s, not to %s: it is left over from a deleted topic, delete it"
                                    + " first")
                            .formatted(partition, path, known, topicId));
        }
        Path directory = path.resolve(partition.directoryName());
        try {
            if (known == null) {
                if (disk.space().isDepleted()) {
                    throw new DiskFullException("no space left to create " + directory);
                }
                moves.makeRoomFor(partition);
                PartitionMetadata.create(disk, directory, topicId);
                disk.syncDirectory(path);
            }
            // Data that recovery truncates must not be replayed later either.
            journal.forget(partition.directoryName());
            var start =
                    new LogRecovery.Start(
                            disk,
                            directory,
                            config,
                            checkpoints.recoveryPoint(partition),
                            checkpoints.logStartOffset(partition),
                            checkpoints.compacted(partition),
                            known == null || wasClean && !checkpoints.wasOpened(partition),
                            moves.beforeTruncation(partition));
            PartitionLog log = PartitionLog.open(start, validator, (_, cause) -> fail(cause));
            checkpoints.opened(partition);
            topicIds.put(partition, topicId);
            openLogs.put(partition, log);
            return log;
        } catch (DamagedLogException | DiskFullException | NameTakenException e) {
            // The disk works; only this replica is affected.
            if (known == null) {
                names.release(partition);
            }

            throw e;
        } catch (IOException e) {
            fail(e);
            throw e;
        }
    }

    /** Closes and deletes a log. Its loop must have stopped using it. */
    public void deleteLog(PartitionName partition) throws IOException {
        moves.deleteLog(partition);
    }

    /** Closes a log cleanly, so that it can be reopened. Call on the loop that owns it. */
    public void closeLog(PartitionName partition) throws IOException {
        PartitionLog log = openLogs.get(partition);
        if (log != null) {
            try {
                log.close();
            } catch (DiskFullException e) {
                hasUncleanLog = true;
                openLogs.remove(partition);
                throw e;
            }
            checkpoints.note(partition, log);
            // Only after success: a log that failed to close must not be considered clean.
            openLogs.remove(partition);
        }
    }

    /**
     * Writes each log's recovery point, start offset and high watermark. Call periodically: the
     * older the checkpoint, the more recovery has to read after a crash.
     *
     * @param highWatermarkOf a partition's high watermark, or -1 to keep the last written value
     * @return false if the disk is full or offline
     */
    public boolean checkpoint(ToLongFunction<PartitionName> highWatermarkOf) throws IOException {
        if (isOffline() || disk.space().isDepleted()) {
            return false;
        }
        // Without the lock, the offsets of a log that is being deleted could be recorded for its
        // successor.
        synchronized (checkpoints) {
            openLogs.forEach((partition, log) -> checkpoints.note(partition, log));
            for (PartitionName partition : topicIds.keySet()) {
                checkpoints.noteHighWatermark(partition, highWatermarkOf.applyAsLong(partition));
            }
        }
        try {
            checkpoints.write();
            return true;
        } catch (DiskFullException e) {
            // The previous checkpoint remains valid; recovery would only read more.
            return false;

        } catch (IOException e) {
            fail(e);
            throw e;
        }
    }

    /** Takes the directory offline. */
    public void fail(IOException cause) {
        if (failure.compareAndSet(null, cause)) {
            disk.space().remove(path);
            onOffline.accept(this);
        }
    }

    private boolean isChecked() {
        return wasClean || topicIds.keySet().stream().allMatch(checkpoints::wasOpened);
    }

    /**
     * Closes the directory. The next start skips recovery if every log was closed by {@link
     * #closeLog}, unless some log has not been recovered since an earlier crash.
     */
    public void close(ToLongFunction<PartitionName> highWatermarkOf) throws IOException {
        boolean areAllClosed = openLogs.isEmpty() && !hasUncleanLog;
        try {
            if (!isOffline()) {
                boolean isCheckpointed = checkpoint(highWatermarkOf);
                journal.close();
                if (areAllClosed && disk.exists(path.resolve(Journal.DIRECTORY))) {
                    removeJournal();
                }
                if (areAllClosed && isCheckpointed && !isOffline() && isChecked()) {
                    Checkpoint.write(disk, path.resolve(CLEAN_FILE), List.of());
                }
            }
        } finally {
            for (PartitionLog log : new HashMap<>(openLogs).values()) {
                log.closeFiles();
            }
            lock.close();
        }
    }
}
