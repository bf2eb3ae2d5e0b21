package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.StorageFailure;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.producer.ActiveProducer;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.segment.RetiredSegments;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The log of one partition on one disk. One loop owns it and calls all methods except {@link
 * #view}. Each change publishes a new {@link LogView} for readers.
 *
 * <p>After a disk failure, the log rejects all operations and notifies its directory. A full disk
 * only causes appends to be rejected until there is space.
 */
public final class PartitionLog {

    private final LogState state;
    private final Appender appender;
    private final LogSync sync;
    private final StorageFailure onFailure;
    private final RecoveryReport recoveryReport;
    private final RetiredSegments retired;
    private final LogTruncation truncation;
    private final LogTrim trim;
    private final SegmentRepair repair;
    private final Compactions compactions;

    private volatile LogView view;
    private @Nullable IOException failure;
    private boolean isStopped;

    private PartitionLog(
            LogState state,
            LogRecovery.Start start,
            BatchValidator validator,
            RecoveryReport report,
            StorageFailure onFailure) {

        this.state = state;
        this.retired = new RetiredSegments(state.disk, start.beforeTruncation()::eraseJournal);
        this.appender = new Appender(state, validator);
        this.sync = new LogSync(state);
        this.truncation = new LogTruncation(state, sync, start.beforeTruncation(), retired);
        this.trim = new LogTrim(state, retired);
        this.repair = new SegmentRepair(state);
        this.compactions =
                new Compactions(
                        state, sync, start.beforeTruncation(), retired, this::publish, this::fail);
        this.recoveryReport = report;
        this.onFailure = onFailure;
        this.view = state.view();
    }

    /**
     * Opens the log in a directory, creating the directory if necessary.
     *
     * @param start the log's checkpointed state
     * @param validator shared by the logs of the loop
     * @throws DamagedLogException if previously durable records are damaged
     */
    public static PartitionLog open(
            LogRecovery.Start start, BatchValidator validator, StorageFailure onFailure)
            throws IOException {
        var recovery = new LogRecovery(start, validator.producerMemory());
        try {
            RecoveryReport report = recovery.recover();
            recovery.state().segments.forEach(Segment::trimLater);
            return new PartitionLog(recovery.state(), start, validator, report, onFailure);
        } catch (IOException e) {
            recovery.state().close();
            throw e;
        }
    }

    /** The latest view. Thread-safe. */
    public LogView view() {
        return view;
    }

    /**
     * The offset up to which the log counts as durable: the synced offset, or the end offset if
     * acknowledgements do not wait for a sync.
     */
    public long durableOffset() {
        return state.config().isSyncedBeforeAck() ? view.syncedOffset() : view.endOffset();
    }

    /** The log start offset that survives a power loss, whatever {@code flush.messages} is. */
    public long syncedStartOffset() {
        return state.syncedStartOffset();
    }

    public Path directory() {
        return state.directory;
    }

    /** The result of recovery when the log was opened. */
    public RecoveryReport recoveryReport() {
        return recoveryReport;
    }

    /** Why the log is offline, or null. */
    public @Nullable IOException failure() {
        return failure;
    }

    public LogConfig config() {
        return state.config();
    }

    public void configure(LogConfig config) {
        boolean hasOtherErasures = !config.erasures().equals(state.config().erasures());
        state.configure(config);
        if (hasOtherErasures) {
            publish();
        }
        if (!config.isSyncedBeforeAck()) {
            // Its unsynced records now count as durable, so they must survive the process.
            attempt(() -> {
                for (Segment segment : state.segments) {
                    segment.drain();
                }
            });
        }
    }

    /** Appends one request; see {@link #appendAll}. */
    public AppendResult append(AppendRequest request, int leaderEpoch, long nowMs) {
        return appendAll(List.of(request), leaderEpoch, nowMs)[0];
    }

    /**
     * Appends as the leader of that epoch, with one write per segment.
     *
     * @return one result per request, in order
     */
    public AppendResult[] appendAll(List<AppendRequest> requests, int leaderEpoch, long nowMs) {
        if (failure == null) {
            try {
                state.finishOverdueChange();
                state.touch();
                AppendResult[] results =
                        state.config().isCopy()
                                ? appender.restore(requests, leaderEpoch, nowMs)
                                : appender.append(requests, leaderEpoch, nowMs);

                publish();
                return results;
            } catch (DiskFullException e) {
                return all(requests, appender.full(e));
            } catch (IOException e) {
                fail(e);
            }
        }
        return all(requests, offline());
    }

    private static AppendResult[] all(List<AppendRequest> requests, AppendResult result) {
        var results = new AppendResult[requests.size()];
        Arrays.fill(results, result);
        return results;
    }

    /** Appends batches with the leader's offsets. An incomplete last batch is ignored. */
    public AppendResult appendAsFollower(ByteBuffer batches, long nowMs) {
        if (failure == null) {
            try {
                state.finishOverdueChange();
                state.touch();
                long firstOffset = appender.firstOffsetAcrossStart(batches);
                if (firstOffset >= 0) {
                    state.finishChange();
                }
                AppendResult result =
                        firstOffset < 0
                                ? appender.appendAsFollower(batches, nowMs)
                                : truncation.appendAcrossStart(
                                        appender, firstOffset, batches, nowMs);

                publish();
                return result;
            } catch (DiskFullException e) {
                publish();
                return appender.full(e);
            } catch (IOException e) {
                fail(e);
            }
        }
        return offline();
    }

    /** Starts a leader epoch at the log end offset, whether or not a record is written in it. */
    public void beginEpoch(int leaderEpoch) {
        sync.isCatchingUp = false;
        state.addEpoch(leaderEpoch, state.endOffset());
        publish();
    }

    /** While a follower is behind, its large syncs take turns with other background work. */
    public void setCatchingUp(boolean isBehind) {
        sync.isCatchingUp = isBehind;
    }

    /** Whether any data is not durable yet. */
    public boolean isDirty() {
        return failure == null && !isStopped && !state.disk.isClosed() && sync.isDirty();
    }

    /** Whether a sync of this log is in progress, so that its files must stay open. */
    public boolean isSyncing() {
        return sync.isRunning();
    }

    /**
     * The next sync task, or null if everything is durable, a sync is running, or the log has
     * failed or is closed. Run the task on any thread, then call {@link #completeSync} or {@link
     * #failSync} on the loop.
     */
    public @Nullable SyncTask beginSync() {
        if (!isDirty()) {
            return null;
        }
        if (state.hasOverdueChange()) {
            attempt(this::finishChange);
        }
        return failure == null ? sync.begin() : null;
    }

    public void completeSync(SyncTask task) {
        sync.complete(task);
        attempt(() -> trim.dropExpired(state.syncedStartOffset()));
        publish();
    }

    /** Call if the task threw a {@link DiskFullException}; a later {@link #beginSync} retries. */
    public void abandonSync(SyncTask task) {
        sync.abandon(task);
        // Even the reserve is used up, so only this can free space to store the new start offset.
        attempt(() -> trim.dropExpired(state.logStartOffset()));
        publish();
    }

    public boolean isSyncWaitingForSpace() {
        return sync.lacksSpace && failure == null;
    }

    /** Call if the task failed with a disk error. Releases the task's files. */
    public void failSync(SyncTask task, IOException cause) {
        sync.abandon(task);
        fail(cause);
    }

    /** Takes the log offline permanently, and notifies its directory once. */
    public void fail(IOException cause) {
        if (failure == null) {
            failure = cause;
            onFailure.onFailure(state.directory, cause);
        }
    }

    private AppendResult offline() {
        return new Rejected(
                new Rejection(
                        ErrorCode.KAFKA_STORAGE_ERROR,
                        "the disk of %s has failed (%s): replace it and restart the broker"
                                .formatted(
                                        state.directory,
                                        failure == null ? "" : failure.getMessage())));
    }

    private void publish() {
        view = state.view();
    }

    /**
     * Removes all records from the offset on, including the whole batch that contains it. The log
     * then ends where that batch started.
     */
    public void truncateTo(long offset, long nowMs) throws IOException {
        change(() -> truncation.truncateTo(offset, nowMs));
    }

    /** Whether {@link #truncateTo} would reach damage first, and drop the records from there on. */
    public boolean isDamagedBefore(long offset) throws IOException {
        return truncation.isDamagedBefore(offset);
    }

    /**
     * Reports the high watermark. Transactions whose markers are below it become complete for
     * read_committed consumers.
     */
    public void replicatedUpTo(long highWatermark) {
        if (state.producers.transactions().replicatedUpTo(highWatermark)) {
            publish();
        }
    }

    /** Drops every record; the next one gets the offset. */
    public void truncateFullyAndStartAt(long offset, long nowMs) throws IOException {
        state.touch();
        change(() -> truncation.truncateFullyAndStartAt(offset, nowMs));
    }

    /**
     * Drops every record, and continues at the offset with the producers that a log has there.
     *
     * @param producers a producer snapshot
     */
    public void truncateFullyAndStartAt(long offset, byte[] producers, long nowMs)
            throws IOException {
        state.touch();
        change(() -> truncation.truncateFullyAndStartAt(offset, producers, nowMs));
    }

    /** The size and age of each segment, oldest first. */
    public List<Retention.SegmentAge> segmentAges() throws IOException {
        return trim.ages();
    }

    /** The end of the closed segments after that offset that are due for upload, or 0. */
    public long uploadEndOffset(long startOffset, long nowMs) throws IOException {
        return trim.uploadEndOffset(startOffset, nowMs);
    }

    /**
     * Advances the log start offset. Whole segments before it are deleted by the next retention
     * run.
     */
    public void deleteRecordsBefore(long offset) {
        if (state.startAt(offset)) {
            publish();
        }
    }

    /**
     * Runs all time-based maintenance: retention and {@link #tidy}.
     *
     * @param highWatermark nothing at or above it is deleted
     * @param producerExpirationMs {@code producer.id.expiration.ms}
     */
    public void maintain(long highWatermark, long producerExpirationMs, long nowMs)
            throws IOException {
        guarded(() -> {
            finishChange();
            if (trim.retain(highWatermark, nowMs)) {
                state.touch();
                try {
                    trim.dropExpired(state.syncedStartOffset());
                } finally {
                    publish();
                }
            }
        });
        tidy(producerExpirationMs, nowMs);
    }

    /**
     * Expires producers, deletes retired files, and rolls a segment that is overdue for compaction.
     */
    public void tidy(long producerExpirationMs, long nowMs) throws IOException {
        guarded(() -> {
            trim.tidy(producerExpirationMs, nowMs);
            finishChange();
            if (trim.rollIfOverdue(nowMs)) {
                state.touch();
                publish();
            }
        });
    }

    /** Deletes retired segments without waiting for {@code file.delete.delay.ms}. */
    public void deleteRetiredSoon(long nowMs) {
        attempt(() -> trim.deleteRetiredSoon(nowMs));
    }

    /**
     * Continues to scan a segment for damage.
     *
     * @param bytes approximately how many bytes to read in this call
     * @param upToOffset where to stop, because unreplicated records may still be truncated
     */
    public Inspection inspect(Inspection at, int bytes, long upToOffset) throws IOException {
        return repair.inspect(at, bytes, upToOffset);
    }

    /**
     * Overwrites a damaged batch with another replica's copy.
     *
     * @param batches that replica's batches from {@link Inspection#offset} on
     * @return where to continue the scan, or null if the replica's batch does not match
     */
    public @Nullable Inspection repair(Inspection at, ByteBuffer batches) throws IOException {
        return repair.repair(at, batches);
    }

    /** The compactor's interface to this log. */
    public Compactions compactions() {
        return compactions;
    }

    /** Syncs the repaired segment. */
    public void finishRepair(Inspection at) throws IOException {
        guarded(() -> repair.finish(at));
    }

    /** The producers in the log's producer state. */
    public List<ActiveProducer> activeProducers() {
        return state.producers.describe();
    }

    /**
     * Syncs the log, writes what the next start needs to skip recovery, and closes the files. No
     * sync may be in progress. A log that was opened clean and not modified is left as it is.
     *
     * @throws DiskFullException with the files closed; the log then needs recovery
     */
    public void close() throws IOException {
        if (failure == null) {
            try {
                guarded(this::prepareToClose);
            } catch (DiskFullException e) {
                try {
                    syncRecords();
                } catch (IOException unsynced) {
                    fail(unsynced);
                }
                closeFiles();
                throw e;
            }
            publish();
        }
        closeFiles();
    }

    /** Writes what the next start needs to skip recovery. */
    private void prepareToClose() throws IOException {
        state.finishChange();
        long wrongFromOffset = state.abortedCheck().wrongFromOffset();
        if (wrongFromOffset < state.endOffset()) {
            // Not earlier: readers search the index without a lock.
            new ProducerRecovery(state).rebuild(wrongFromOffset);
            state.touch();
        }
        if (recoveryReport.wasClean() && !state.isTouched() && !sync.isDirty()) {
            return;
        }
        state.active().seal();
        state.unsyncedSealed.add(state.active());
        // A tiered log cannot rebuild the snapshot at its first segment.
        boolean isTiered = state.config().tier() != null;
        long firstOffset = state.segments.getFirst().baseOffset();
        state.deleteSnapshotsOutside(
                isTiered ? firstOffset : state.logStartOffset(), state.endOffset());
        if (!isTiered || firstOffset < state.endOffset()) {
            state.writeSnapshot();
        }
        state.markDirectoryDirty();
        state.touch();
        SyncTask task = sync.begin();
        if (task == null) {
            throw new IllegalStateException(
                    "closing " + state.directory + " while it is being synced");
        }
        try {
            task.run();
        } catch (DiskFullException e) {
            sync.abandon(task);
            throw e;
        }
        sync.complete(task);
    }

    /**
     * Call after {@link #prepareToClose} has failed on a full disk. The journal cannot sync the
     * files once they are closed.
     */
    private void syncRecords() throws IOException {
        for (Segment segment : state.unsyncedSealed) {
            segment.syncJournaled();
        }
        state.active().syncJournaled();
    }

    /** Stops new syncs and cancels background work, so that another thread can delete the log. */
    public void stop() {
        isStopped = true;
        state.generation.incrementAndGet();
    }

    /** Closes the files as a crash would leave them. Background work on the log is cancelled. */
    public void closeFiles() throws IOException {
        state.close();
        retired.close();
    }

    private interface DiskWork {
        void run() throws IOException;
    }

    /** A full disk is transient; any other I/O error takes the log offline. */
    private void guarded(DiskWork work) throws IOException {
        if (failure != null) {
            throw new IOException("the log in " + state.directory + " failed earlier", failure);
        }
        try {
            work.run();
        } catch (DiskFullException e) {
            throw e;
        } catch (IOException e) {
            fail(e);
            throw e;
        }
    }

    private void finishChange() throws IOException {
        if (state.hasOverdueChange()) {
            try {
                state.finishChange();
            } finally {
                publish();
            }
        }
    }

    /** Publishes the change even if its file operations must wait for space. */
    private void change(DiskWork work) throws IOException {
        try {
            guarded(() -> {
                state.finishChange();
                work.run();
            });
        } finally {
            if (failure == null) {
                publish();
            }
        }
    }

    private void attempt(DiskWork work) {
        if (failure != null || isStopped || state.disk.isClosed()) {
            return;
        }
        try {
            work.run();
        } catch (DiskFullException e) {
            // Maintenance repeats it.
        } catch (IOException e) {
            fail(e);
        }
    }
}
