package io.taffrail.protocol.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A broker's counters since it started, and its disk usage. Rates are computed from two responses.
 *
 * @param stopwatchMs the broker's monotonic time when it read the counters, so that rates do not
 *     depend on network delay
 * @param stamp changes whenever anything in {@code topics} changes
 * @param recordsIn records appended by producers
 * @param bytesIn bytes of batches appended by producers
 * @param bytesOut bytes of batches read by consumers, excluding followers
 * @param topics the topics that have counters; null if nothing has changed since the stamp in the
 *     request
 * @param partitions the partitions of the requested topic whose logs are open on this broker
 */
public record BrokerCounters(
        long stopwatchMs,
        long stamp,
        long recordsIn,
        long bytesIn,
        long bytesOut,
        List<Directory> directories,
        @Nullable List<Topic> topics,
        List<Replica> partitions) {

    /** The stamp of a first request. */
    public static final long NO_STAMP = 0;

    /**
     * A log directory.
     *
     * @param totalBytes the size of the file system, or -1
     * @param usableBytes the usable space of the file system, or -1
     * @param logBytes the size of its open logs
     */
    public record Directory(
            String path, long totalBytes, long usableBytes, long logBytes, boolean isOffline) {}

    /**
     * A topic on this broker.
     *
     * @param sizeBytes the size of the open logs that this broker leads
     */
    public record Topic(String name, long recordsIn, long bytesIn, long bytesOut, long sizeBytes) {}

    /**
     * A partition whose log is open on this broker.
     *
     * @param followers the leader's view of them; empty on a follower
     */
    public record Replica(
            int partition,
            boolean isLeader,
            long startOffset,
            long highWatermark,
            long sizeBytes,
            List<Follower> followers) {}

    /**
     * A follower's lag.
     *
     * @param lagRecords the number of offsets that it is behind; -1 before its first fetch
     * @param lagMs the time since it was last caught up; 0 if it is caught up, -1 if unknown
     */
    public record Follower(int id, long lagRecords, long lagMs) {}
}
