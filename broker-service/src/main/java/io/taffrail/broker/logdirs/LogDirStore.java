package io.taffrail.broker.logdirs;

import io.taffrail.broker.partition.LogDeletionPendingException;
import io.taffrail.broker.partition.LogInDoubtException;
import io.taffrail.broker.partition.LogStore;
import io.taffrail.broker.partition.LogStore.DirectoryUse;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.recovery.CheckedOpen;
import io.taffrail.broker.recovery.Doubt;
import io.taffrail.broker.recovery.DoubtLedger;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.directory.LogSyncs;
import io.taffrail.broker.storage.directory.StrayLog;
import io.taffrail.broker.storage.journal.JournalReplay;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.DiskScheduler;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.LogReport.Condition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores a node's logs in its log directories, with one sync thread per directory. */
public final class LogDirStore implements LogStore {

    private static final Logger LOG = LoggerFactory.getLogger(LogDirStore.class);
    private static final long RETRY_DELETE_MS = 10;
    private static final long RETRY_FULL_MS = 10_000;

    private final LogDirs dirs;
    private final DoubtLedger doubts;
    private final DiskUsage usage;
    private final LogWork work;
    private final SharedPool producerMemory;
    private final Map<Path, LogSyncs> commits = new HashMap<>();
    private final Map<Loop, BatchValidator> validators = new ConcurrentHashMap<>();
    private final RecoverySummary recovered = new RecoverySummary();

    /** Logs that will be deleted when the sync that uses their files has finished. */
    private final Map<PartitionName, PartitionLog> pendingDeletion = new ConcurrentHashMap<>();

    /** Results of background recoveries, kept while their waiters run. */
    private final Map<PartitionId, Prepared> prepared = new ConcurrentHashMap<>();

    /** The directories of the logs that workers are creating. */
    private final List<LogDirectory> creating = new ArrayList<>();

    private record Prepared(@Nullable PartitionLog log, @Nullable IOException failure) {}

    /**
     * @param syncs makes the logs of a directory durable
     */
    public LogDirStore(LogDirs dirs, DoubtLedger doubts, Function<LogDirectory, LogSyncs> syncs) {
        this(dirs, doubts, syncs, SharedPool.unlimited(), LogWork.onLoops());
    }

    public LogDirStore(
            LogDirs dirs,
            DoubtLedger doubts,
            Function<LogDirectory, LogSyncs> syncs,
            SharedPool producerMemory,
            LogWork work) {
        this.work = work;
        this.producerMemory = producerMemory;
        this.dirs = dirs;
        this.doubts = doubts;
        this.usage = new DiskUsage(dirs);
        for (LogDirectory directory : dirs.directories()) {
            commits.put(directory.path(), syncs.apply(directory));
            logReplay(directory);
        }
    }

    private static void logReplay(LogDirectory directory) {
        JournalReplay.Replayed replayed = directory.replayed();
        if (replayed.damage() != null) {
            LOG.error("the journal in {} is damaged: {}", directory.path(), replayed.damage());
        } else if (replayed.frames() > 0) {
            LOG.info(
                    "restored {} bytes from {} frames of the journal in {}",
                    replayed.bytes(),
                    replayed.frames(),
                    directory.path());
        }
        if (replayed.isLastIncomplete() && replayed.damage() == null) {
            LOG.warn(
                    "the last frame of the journal in {} is incomplete, and was not restored. This is normal after a power loss during a write, whose records had not been acknowledged",
                    directory.path());
        }
    }

    @Override
    public PartitionLog open(PartitionId id, boolean isNewHere, LogConfig config, Loop loop)
            throws IOException {
        if (doubt(id) != null) {
            throw new LogInDoubtException(id);
        }
        LogDirectory holder = holderOf(id, isNewHere);
        LogDirectory target = holder == null ? dirs.leastUsed() : holder;
        if (target == null) {
            throw allFailed();
        }
        PartitionLog log = claim(target, id, config, loop);
        if (doubt(id) != null) {
            close(id);
            throw new LogInDoubtException(id);
        }
        return log;
    }

    @Override
    public boolean prepare(PartitionId id, LogConfig config, Loop loop, Runnable retry) {
        PartitionName name = id.name();
        if (work.await(name, retry)) {
            return true;
        }
        LogDirectory holder = dirs.holderOf(name);
        return holder != null
                && id.topicId().equals(holder.topicId(name))
                && !holder.isOpen(name)
                && !prepared.containsKey(id)
                && !pendingDeletion.containsKey(name)
                && work.recover(
                        name,
                        loop,
                        () -> prepared.put(id, recover(holder, id, config, loop)),
                        () -> closeUnclaimed(id))
                && work.await(name, retry);
    }

    @Override
    public boolean prepareNew(
            PartitionId id, boolean isNewHere, LogConfig config, Loop loop, Runnable retry) {
        PartitionName name = id.name();
        return dirs.holderOf(name) == null
                && (isNewHere || dirs.unopened().isEmpty())
                && !prepared.containsKey(id)
                && !pendingDeletion.containsKey(name)
                && work.create(
                        name,
                        loop,
                        () -> prepared.put(id, create(id, config, loop)),
                        () -> closeUnclaimed(id))
                && work.await(name, retry);
    }

    private Prepared create(PartitionId id, LogConfig config, Loop loop) {
        LogDirectory target;
        synchronized (creating) {
            target = dirs.leastUsed(creating);
            if (target == null) {
                return new Prepared(null, allFailed());
            }
            creating.add(target);
        }
        try {
            // Also during a shutdown, or the next start would take the log for lost.
            return new Prepared(openChecked(target, id, config, loop), null);
        } catch (IOException e) {
            return new Prepared(null, e);
        } finally {
            synchronized (creating) {
                creating.remove(target);
            }
        }
    }

    private static IOException allFailed() {
        return new IOException("all log directories have failed: replace a disk and restart");
    }

    private Prepared recover(LogDirectory holder, PartitionId id, LogConfig config, Loop loop) {
        try {
            return work.isStopped()
                    ? new Prepared(null, new LogDeletionPendingException(id))
                    : new Prepared(openChecked(holder, id, config, loop), null);
        } catch (IOException e) {
            return new Prepared(null, e);
        }
    }

    private void closeUnclaimed(PartitionId id) {
        // A waiter may have started the next job, which then owns the log.
        Prepared left = work.isBusy(id.name()) ? null : prepared.remove(id);
        if (left != null && left.log() != null) {
            close(id);
        }
    }

    private PartitionLog claim(LogDirectory directory, PartitionId id, LogConfig config, Loop loop)
            throws IOException {
        Prepared result = prepared.get(id);
        if (result == null) {
            return openChecked(directory, id, config, loop);
        }
        PartitionLog log = result.log();
        if (log == null) {
            throw Objects.requireNonNull(result.failure());
        }
        prepared.remove(id);
        log.configure(config);
        return log;
    }

    /** Null if the log is to be created. */
    private @Nullable LogDirectory holderOf(PartitionId id, boolean isNewHere) throws IOException {
        PartitionName name = id.name();
        if (pendingDeletion.containsKey(name) || work.isBusy(name)) {
            throw new LogDeletionPendingException(id);
        }
        LogDirectory holder = dirs.holderOf(name);
        if (holder != null && !id.topicId().equals(holder.topicId(name))) {
            holder.moves().setAside(name, "another topic now has its name");
            holder = null;
        }
        if (holder == null && !isNewHere && !dirs.unopened().isEmpty()) {
            throw new IOException(
                    ("the log of %s may be in %s, which could not be opened: repair the disk and restart the"
                                    + " broker, or abandon the disk by removing it from the log directories")
                            .formatted(id, dirs.unopened().keySet()));
        }
        return holder;
    }

    private PartitionLog openChecked(
            LogDirectory directory, PartitionId id, LogConfig config, Loop loop)
            throws IOException {
        BatchValidator validator =
                validators.computeIfAbsent(loop, _ -> new BatchValidator(producerMemory));
        PartitionLog log =
                CheckedOpen.open(directory, id.name(), id.topicId(), config, validator, doubts);
        recovered.add(log.recoveryReport());
        return log;
    }

    @Override
    public LogReport inspect(PartitionId id, LogConfig config, Loop loop) throws IOException {
        LogDirectory holder = holderOf(id, false);
        LogView view = holder == null ? null : claim(holder, id, config, loop).view();
        long committedEnd = holder == null ? 0 : holder.checkpointed(id.name()).committedEnd();
        close(id);
        Doubt doubt = Objects.requireNonNullElse(doubt(id), new Doubt(Condition.INTACT, 0));
        committedEnd = Math.max(committedEnd, doubt.committedEnd());
        return view == null
                ? new LogReport(doubt.condition(), -1, 0, 0, committedEnd)
                : new LogReport(
                        doubt.condition(),
                        view.leaderEpochs().latest(),
                        view.logStartOffset(),
                        view.endOffset(),
                        committedEnd);
    }

    @Override
    public boolean isMetadataVerified() {
        return doubts.isMetadataVerified();
    }

    @Override
    public @Nullable Doubt doubt(PartitionId id) {
        return doubts.of(id.key());
    }

    @Override
    public void raiseDoubt(PartitionId id) {
        doubts.raise(id.key(), new Doubt(Condition.INCOMPLETE, 0));
        close(id);
    }

    @Override
    public boolean mayBeDiscarded(PartitionId id, int leaderEpoch) {
        return doubts.mayBeDiscarded(id.key(), leaderEpoch);
    }

    @Override
    public void resolveDoubt(PartitionId id) {
        doubts.resolve(id.key());
    }

    @Override
    public void follow(MetadataImage image, Set<UUID> unsyncedTopics) {
        doubts.follow(image, unsyncedTopics);
    }

    @Override
    public boolean exceedsRetention(PartitionId id, LogConfig config, long nowMs)
            throws IOException {
        var name = id.name();
        LogDirectory holder = dirs.holderOf(name);
        return holder != null
                && !work.isBusy(name)
                && id.topicId().equals(holder.topicId(name))
                && holder.needsCleanup(name, config, nowMs);
    }

    @Override
    public void inBackground(Runnable job) {
        work.deletions()
                .execute(() -> {
                    if (!work.isStopped()) {
                        job.run();
                    }
                });
    }

    @Override
    public long checkpointedHighWatermark(PartitionId id) {
        var name = id.name();
        LogDirectory holder = dirs.holderOf(name);
        return holder == null ? 0 : holder.checkpointedHighWatermark(name);
    }

    @Override
    public void sync(PartitionLog log, Loop loop, Runnable onSynced) {
        LogSyncs commit = commits.get(log.directory().getParent());
        if (commit == null) {
            throw new IllegalStateException(log.directory() + " is not in any log directory");
        }
        commit.request(log, loop, onSynced);
    }

    @Override
    public void close(PartitionId id) {
        usage.forget(id);
        var name = id.name();
        LogDirectory holder = dirs.holderOf(name);
        if (holder == null) {
            return;
        }
        try {
            holder.closeLog(name);
        } catch (IOException e) {
            LOG.error("cannot close the log of {} cleanly: the next start will check it", id, e);
        }
    }

    @Override
    public void delete(PartitionId id, @Nullable PartitionLog open, Loop loop) {
        resolveDoubt(id);
        remove(id, open, loop, null);
    }

    @Override
    public void setAside(PartitionId id, @Nullable PartitionLog open, Loop loop, String why) {
        resolveDoubt(id);
        remove(id, open, loop, why);
    }

    /**
     * @param whyKept the reason to set the log aside, or null to delete it
     */
    private void remove(
            PartitionId id, @Nullable PartitionLog open, Loop loop, @Nullable String whyKept) {
        PartitionName name = id.name();
        Runnable retry = () -> remove(id, open, loop, whyKept);
        if (work.await(name, retry)) {
            return;
        }
        prepared.remove(id);
        PartitionLog inUse = open == null ? pendingDeletion.get(name) : open;
        if (inUse != null && inUse.isSyncing()) {
            pendingDeletion.put(name, inUse);
            loop.schedule(RETRY_DELETE_MS, retry);
            return;
        }
        pendingDeletion.remove(name);
        dirs.directories().forEach(each -> each.moves().forgetMissingLog(name));
        usage.forget(id);
        LogDirectory holder = dirs.holderOf(name);
        if (holder == null || !id.topicId().equals(holder.topicId(name))) {
            return;
        }
        if (inUse != null) {
            inUse.stop();
        }
        Runnable removal =
                () -> {
                    try {
                        if (whyKept == null) {
                            holder.deleteLog(name);
                        } else {
                            holder.moves().setAside(name, whyKept);
                        }
                    } catch (IOException e) {
                        LOG.error("cannot remove the log of {} in {}", id, holder.path(), e);
                        if (e instanceof DiskFullException && inUse != null) {
                            pendingDeletion.put(name, inUse);
                            loop.schedule(RETRY_FULL_MS, retry);
                        }
                    }
                };
        if (whyKept == null) {
            work.delete(name, loop, removal);
        } else {
            removal.run();
        }
    }

    @Override
    public void preserve(PartitionId id, long fromOffset, String why) throws IOException {
        Objects.requireNonNull(dirs.holderOf(id.name()))
                .moves()
                .preserve(id.name(), fromOffset, why);
    }

    @Override
    public void adopt(PartitionId id, StrayLog stray) throws IOException {
        LogDirectory holder = holderOf(id, false);
        if (holder != null) {
            holder.deleteLog(id.name());
        }
        // Its leader epochs are those of another topic, and may be ahead of this one's.
        doubts.raise(id.key(), new Doubt(Condition.INCOMPLETE, 0));
        directoryOf(stray).moves().adopt(stray, id.name(), id.topicId());
    }

    /** The contents of the directories that are not replica logs. Reads the disks; thread-safe. */
    public List<StrayLog> strays() {
        return dirs.directories().stream().flatMap(each -> each.strays().list().stream()).toList();
    }

    /** The size of {@link #strays}, at the cost of one file lookup for each. Thread-safe. */
    public int strayCount() {
        return dirs.directories().stream().mapToInt(each -> each.strays().count()).sum();
    }

    /** Deletes one of {@link #strays}. Thread-safe. */
    public void removeStray(StrayLog stray) throws IOException {
        directoryOf(stray).strays().remove(stray);
    }

    private LogDirectory directoryOf(StrayLog stray) {
        return dirs.directories().stream()
                .filter(each -> each.path().equals(stray.path().getParent()))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public List<PartitionId> storedPartitions() {
        return dirs.directories().stream()
                .flatMap(each -> partitionsOf(each).stream())
                .sorted(Comparator.comparing(PartitionId::toString))
                .toList();
    }

    /** Whether the partition's files need recovery because the last shutdown was unclean. */
    public boolean needsRecovery(PartitionId id) {
        LogDirectory holder = dirs.holderOf(id.name());
        return holder != null && !holder.wasClean();
    }

    /** The IDs by which the controller knows the online directories. */
    public List<UUID> directoryIds() {
        return doubts.directoryIds();
    }

    /** Whether the file system of any directory ignores letter case. */
    public boolean ignoresCase() {
        return dirs.directories().stream().anyMatch(LogDirectory::ignoresCase);
    }

    /** A summary of the log recoveries so far. */
    public RecoverySummary recovered() {
        return recovered;
    }

    /** The partitions in a directory, which go offline with it. */
    public static List<PartitionId> partitionsOf(LogDirectory directory) {
        var ids = new ArrayList<PartitionId>();
        directory
                .partitions()
                .forEach(
                        (name, id) -> ids.add(new PartitionId(name.topic(), id, name.partition())));
        return ids;
    }

    /** Checkpoints the durable offsets, so that recovery after a crash has less to read. */
    public void checkpoint(ToLongFunction<PartitionName> highWatermarkOf) {
        doubts.checkpoint(() -> checkpointOffsets(highWatermarkOf));
    }

    private void checkpointOffsets(ToLongFunction<PartitionName> highWatermarkOf) {
        for (LogDirectory directory : dirs.directories()) {
            try {
                directory.checkpoint(highWatermarkOf);
            } catch (IOException e) {
                LOG.error("cannot write the checkpoints of {}", directory.path(), e);
            }
        }
    }

    /**
     * Measures free space, restores the disks' reserves, and takes back what idle logs hold. Do not
     * call on a partition's loop.
     */
    public void refreshSpace() {
        inEachDirectory(each -> each.volume().refreshSpace());
        inEachDirectory(each -> each.volume().busyFiles().tick());
    }

    /**
     * Does one step of erasing deleted records from the journals. Call on one thread, and not on a
     * partition's loop.
     *
     * @return whether more steps may remain
     */
    public boolean eraseDeleted() {
        var hasMore = new AtomicBoolean();
        inEachDirectory(each -> {
            if (DiskActivity.DELETION.call(each.journal()::erase)) {
                hasMore.set(true);
            }
        });
        return hasMore.get();
    }

    private interface DirectoryTask {
        void run(LogDirectory directory) throws IOException;
    }

    private void inEachDirectory(DirectoryTask task) {
        for (LogDirectory directory : dirs.directories()) {
            try {
                if (!directory.isOffline() && !work.isStopped()) {
                    task.run(directory);
                }
            } catch (IOException e) {
                if (!DiskFullException.isLackOfSpace(e)) {
                    directory.fail(e);
                }
            }
        }
    }

    public TopicRemains remains() {
        return new TopicRemains(dirs);
    }

    public List<Path> onlineDirectories() {
        return dirs.directories().stream()
                .filter(each -> !each.isOffline())
                .map(LogDirectory::path)
                .toList();
    }

    /** What has used each file system, by the first of its directories. Thread-safe. */
    public Map<Path, List<DiskScheduler.Use>> diskUses() {
        Map<Path, List<DiskScheduler.Use>> uses = new LinkedHashMap<>();
        Set<DiskScheduler> seen = new HashSet<>();
        for (LogDirectory each : dirs.directories()) {
            if (seen.add(each.volume().scheduler())) {
                uses.put(each.path(), each.volume().scheduler().uses());
            }
        }
        return uses;
    }

    public boolean isSpaceScarce() {
        return dirs.directories().stream().anyMatch(each -> each.volume().space().isScarce());
    }

    /** The directories that reject producers for lack of space. Thread-safe. */
    public List<String> fullDirectories() {
        return dirs.directories().stream()
                .filter(each -> each.volume().space().isLow())
                .map(each -> each.path().toString())
                .toList();
    }

    /** The disk usage of each directory, without reading any log; for metrics. */
    public List<DirectoryUse> disks() {
        return usage.disks();
    }

    @Override
    public CompletableFuture<List<DirectoryUse>> directories() {
        return usage.directories();
    }

    @Override
    public long closedSizeBytes(PartitionId id) {
        return usage.closedSizeBytes(id);
    }

    /** See {@link DoubtLedger#prepareShutdown}. */
    public boolean prepareShutdown() {
        return doubts.prepareShutdown();
    }

    /** Stops syncing, so that the logs can be closed. Their loops must still be running. */
    public void stopSyncing() {
        dirs.directories().forEach(each -> each.volume().space().beginShutdown());
        work.stop();
        commits.values().forEach(LogSyncs::close);
    }

    /** Closes the directories. Call after their logs have been closed. */
    public void close(ToLongFunction<PartitionName> highWatermarkOf) throws IOException {
        checkpoint(highWatermarkOf);
        dirs.close(highWatermarkOf);
    }
}
