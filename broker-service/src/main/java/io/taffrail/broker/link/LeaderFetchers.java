package io.taffrail.broker.link;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.replication.ReplicationThrottle;
import io.taffrail.kernel.runtime.Loop;

/**
 * The two fetchers of a loop for one leader. Partitions that are behind have their own, so that no
 * acknowledgement waits for their large reads and syncs. Confined to its loop.
 */
final class LeaderFetchers {
    /** A partition falls behind briefly while it changes its fetcher, and must not change back. */
    private static final int RESPONSES_BEHIND_MAX = 16;

    private final ReplicaFetcher live;
    private final ReplicaFetcher catchUp;

    LeaderFetchers(
            String leader,
            LeaderSource liveSource,
            LeaderSource catchUpSource,
            Loop loop,
            ReplicationThrottle throttle) {
        live = new ReplicaFetcher(leader, liveSource, loop, throttle);
        catchUp = new ReplicaFetcher(leader, catchUpSource, loop, throttle);
        live.handOver(catchUp, responsesBehind -> responsesBehind >= RESPONSES_BEHIND_MAX);
        catchUp.handOver(live, responsesBehind -> responsesBehind == 0);
    }

    void add(Partition partition, int leaderEpoch) {
        (partition.isInSync() ? live : catchUp).add(partition, leaderEpoch);
    }

    void remove(PartitionId id) {
        live.remove(id);
        catchUp.remove(id);
    }

    boolean isEmpty() {
        return live.isEmpty() && catchUp.isEmpty();
    }

    void close() {
        live.close();
        catchUp.close();
    }
}
