package io.taffrail.broker.link;

import io.taffrail.broker.partition.LeaderResponse;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.replication.ReplicaPosition;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Fetches from one leader for all partitions that follow it. One request is in flight at a time.
 */
public interface LeaderSource {

    /**
     * @return the responses for some of the partitions; completes on any thread, and fails if the
     *     leader is unreachable
     */
    CompletableFuture<Map<PartitionId, LeaderResponse>> fetch(Round round);

    /** While a follower that catches up is losing ground, it gets responses of the full size. */
    default void setUrgent(boolean isLosing) {}

    /**
     * The partitions to fetch, as a delta from the previous round, because few of many thousands
     * change. The caller owns it again once the response has arrived.
     *
     * @param changed partitions that are new or have a new position
     * @param paused partitions to omit until they change again
     * @param all every follower partition that is ready for more data at the time of the call
     */
    record Round(
            Map<PartitionId, FetchTarget> changed,
            Set<PartitionId> paused,
            Map<PartitionId, FetchTarget> all) {}

    /**
     * A partition's next fetch position.
     *
     * @param leaderEpoch the epoch of the leader that it follows
     */
    record FetchTarget(int leaderEpoch, ReplicaPosition position) {}
}
