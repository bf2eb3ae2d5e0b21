package io.taffrail.broker.partition;

import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.tier.RemoteLog;
import org.jspecify.annotations.Nullable;

/**
 * The view of a partition that other threads read, and the fetches that wait for a newer one. The
 * partition's loop publishes the view before it wakes the fetches, so they always see it.
 */
final class PublishedView {

    private final PendingFetches consumers = new PendingFetches();
    private final PendingFetches followers = new PendingFetches();
    private volatile @Nullable PartitionView view;

    @Nullable PartitionView view() {
        return view;
    }

    /** Clears the view when the log is closed for reopening. */
    void clear() {
        view = null;
    }

    /** The fetches that wait for the high watermark to advance. */
    PendingFetches consumers() {
        return consumers;
    }

    /** The follower fetches that wait for new records. */
    PendingFetches followers() {
        return followers;
    }

    /**
     * Returns the previous view if nothing has changed.
     *
     * @param followedHighWatermark the high watermark to use on a follower
     * @param isIsolated whether the leader is isolated and has probably been replaced
     */
    PartitionView publish(
            LogView log,
            @Nullable RemoteLog remote,
            ReplicaRole role,
            long followedHighWatermark,
            boolean isIsolated,
            boolean isRestoring) {
        PartitionView before = view;
        PartitionView local =
                switch (role) {
                    case ReplicaRole.Leader leader ->
                            PartitionView.ofLeader(log, leader.state(), isIsolated, isRestoring);
                    case ReplicaRole.Follower follower ->
                            PartitionView.ofFollower(
                                    log, followedHighWatermark, follower.leaderEpoch());
                    case ReplicaRole.Offline _, ReplicaRole.Unopened _ ->
                            PartitionView.offline(log, before == null ? 0 : before.highWatermark());
                };
        PartitionView next = local.with(remote);
        if (before != null && next.equals(before)) {
            return before;
        }
        view = next;
        if (before == null || isNewRole(before, next)) {
            wakeAll();
            return next;
        }
        // A waiting fetch reads only when woken, so wake it for every change that a read would
        // report.
        boolean hasNewStart = before.log().logStartOffset() != next.log().logStartOffset();
        boolean showsMore =
                before.highWatermark() < next.highWatermark()
                        || before.lastStableOffset() < next.lastStableOffset()
                        || before.remote() != next.remote()
                        || hasNewStart;
        if (showsMore) {
            consumers.wakeAll();
        }
        if (hasNewStart || before.log().endOffset() < next.log().endOffset()) {
            followers.wakeAll();
        }
        return next;
    }

    private static boolean isNewRole(PartitionView before, PartitionView next) {
        return before.isLeader() != next.isLeader()
                || before.leaderEpoch() != next.leaderEpoch()
                || before.isIsolated() != next.isIsolated();
    }

    void wakeAll() {
        consumers.wakeAll();
        followers.wakeAll();
    }
}
