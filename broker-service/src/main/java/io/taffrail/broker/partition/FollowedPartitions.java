package io.taffrail.broker.partition;

/**
 * Fetches for the partitions that this broker follows, and is notified of their leaders.
 * Thread-safe.
 */
public interface FollowedPartitions {

    /** Makes the partition follow that broker in that epoch, replacing any earlier assignment. */
    void follow(Partition partition, int leaderId, int leaderEpoch);

    /** Stops fetching for the partition. */
    void unfollow(Partition partition);
}
