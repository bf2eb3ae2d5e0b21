package io.taffrail.protocol.wire;

import java.util.List;

/**
 * A snapshot of a partition's replication progress, as known to its leader.
 *
 * @param leaderEpoch the epoch of the reporting leader
 * @param endOffset the leader's log end offset
 * @param syncedOffset the offset after the last record that is synced to the leader's disk
 * @param highWatermark the offset after the last record that consumers may read
 */
public record PartitionStatus(
        int leaderEpoch,
        long endOffset,
        long syncedOffset,
        long highWatermark,
        List<Follower> followers) {

    /**
     * @param endOffset the offset after the last record on its disk, which is its latest fetch
     *     offset; -1 before it has fetched from this leader
     */
    public record Follower(int id, long endOffset) {}
}
