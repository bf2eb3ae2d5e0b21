package io.taffrail.broker.link;

import io.taffrail.broker.partition.FollowedPartitions;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.replication.ReplicationThrottle;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.runtime.Loop;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs separate replica fetchers on each partition loop. A response is appended on the loop that
 * receives it, and a busy loop does not delay the fetches of other loops.
 */
public final class FetchersByLoop implements FollowedPartitions {

    private final Map<Loop, ReplicaFetchers> byLoop = new LinkedHashMap<>();

    /** Creates the fetch client for a leader. */
    @FunctionalInterface
    public interface LeaderSources {

        /**
         * @param loopIndex the index of the loop; each loop has its own connection to the leader,
         *     so its requests do not wait for those of others
         * @param isCatchUp whether it is for partitions that are behind, which have a connection
         *     too
         */
        LeaderSource of(NodeImage leader, int loopIndex, boolean isCatchUp);
    }

    public FetchersByLoop(List<Loop> loops, LeaderSources sources, ReplicationThrottle throttle) {
        for (int i = 0; i < loops.size(); i++) {
            int loopIndex = i;
            byLoop.put(
                    loops.get(i),
                    new ReplicaFetchers(
                            loops.get(i),
                            (leader, isCatchUp) -> sources.of(leader, loopIndex, isCatchUp),
                            throttle));
        }
    }

    @Override
    public void follow(Partition partition, int leaderId, int leaderEpoch) {
        fetchers(partition).follow(partition, leaderId, leaderEpoch);
    }

    @Override
    public void unfollow(Partition partition) {
        fetchers(partition).unfollow(partition);
    }

    private ReplicaFetchers fetchers(Partition partition) {
        return Objects.requireNonNull(byLoop.get(partition.loop()));
    }

    /**
     * Applies a new image, in which nodes may have a new address. Thread-safe; images must be in
     * order.
     */
    public void follow(MetadataImage next) {
        byLoop.values().forEach(each -> each.follow(next));
    }

    public void close() {
        byLoop.values().forEach(ReplicaFetchers::close);
    }
}
