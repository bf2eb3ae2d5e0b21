package io.taffrail.broker.partition;

import io.taffrail.broker.recovery.Doubt;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.directory.StrayLog;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The storage for partition logs: the node's log directories and their sync threads. */
public interface LogStore {

    /**
     * Opens the partition's existing log, or creates it in the directory with the fewest logs.
     *
     * @param isNewHere whether no earlier run of this node can have had the log. Otherwise no log
     *     is created while a directory that may hold it is unavailable: an empty log would hide all
     *     records and reuse their offsets
     * @param loop the calling loop, which will own the log
     */
    PartitionLog open(PartitionId id, boolean isNewHere, LogConfig config, Loop loop)
            throws IOException;

    /**
     * Runs the slow part of {@link #open} or {@link #inspect} outside the loop: recovering the log,
     * or deleting its predecessor. Call on the log's loop.
     *
     * @param retry runs on the loop afterwards
     * @return false if there is nothing to wait for
     */
    default boolean prepare(PartitionId id, LogConfig config, Loop loop, Runnable retry) {
        return false;
    }

    /** Like {@link #prepare}, for a log that {@link #open} would create. */
    default boolean prepareNew(
            PartitionId id, boolean isNewHere, LogConfig config, Loop loop, Runnable retry) {
        return false;
    }

    /**
     * Whether the partition has a closed local log that exceeds its retention limits. Call on the
     * loop that would own the log.
     */
    boolean exceedsRetention(PartitionId id, LogConfig config, long nowMs) throws IOException;

    /** Runs disk work that no request waits for outside the loops, unless the store is closing. */
    default void inBackground(Runnable job) {
        job.run();
    }

    /** The size of a log that is not open; 0 if it is missing or unreadable. Thread-safe. */
    default long closedSizeBytes(PartitionId id) {
        return 0;
    }

    /** The high watermark in the last checkpoint of the partition's directory, or 0. */
    long checkpointedHighWatermark(PartitionId id);

    /**
     * Makes the log's current contents durable, along with anything appended before the sync
     * starts.
     *
     * @param onSynced called on the loop after the log's synced offset has advanced; not called
     *     after a disk failure, which the store reports separately
     */
    void sync(PartitionLog log, Loop loop, Runnable onSynced);

    /** Closes an open log so that it reopens without recovery. Call on its loop. */
    void close(PartitionId id);

    /**
     * Deletes the log's files, after any sync in progress. Call on the log's loop.
     *
     * @param open the log, if it is open
     */
    void delete(PartitionId id, @Nullable PartitionLog open, Loop loop);

    /** Like {@link #delete}, but keeps the files as a stray log. */
    void setAside(PartitionId id, @Nullable PartitionLog open, Loop loop, String why);

    /** Copies an open log's records from the offset on to a stray log. Call on its loop. */
    void preserve(PartitionId id, long fromOffset, String why) throws IOException;

    /** Replaces an empty log with a stray log, and marks it as in doubt. Call on its loop. */
    void adopt(PartitionId id, StrayLog stray) throws IOException;

    /** All logs on disk, open or not. */
    List<PartitionId> storedPartitions();

    /**
     * Call before the partitions apply an image.
     *
     * @param unsyncedTopics the topics that acknowledge without a sync as of this image
     */
    void follow(MetadataImage image, Set<UUID> unsyncedTopics);

    /** Whether the metadata is known to include everything that this broker saw in its last run. */
    boolean isMetadataVerified();

    /** Why the replica may lack records, or null. A log in doubt is not opened. */
    @Nullable Doubt doubt(PartitionId id);

    /** Marks an open log as in doubt, and closes it. Call on its loop. */
    void raiseDoubt(PartitionId id);

    void resolveDoubt(PartitionId id);

    /** Whether an unclean election may have discarded records of that leader epoch. */
    boolean mayBeDiscarded(PartitionId id, int leaderEpoch);

    /**
     * Reads a closed log's end position, without creating the log or leaving it open. Call on its
     * loop.
     */
    LogReport inspect(PartitionId id, LogConfig config, Loop loop) throws IOException;

    /** The usage of each directory; completes on any thread. */
    CompletableFuture<List<DirectoryUse>> directories();

    /**
     * @param totalBytes the size of the disk, or -1 if unknown
     * @param usableBytes the free space on the disk, or -1 if unknown
     */
    record DirectoryUse(
            String path,
            boolean isOffline,
            long totalBytes,
            long usableBytes,
            List<LogSize> logs) {}

    record LogSize(PartitionId id, long sizeBytes) {}
}
