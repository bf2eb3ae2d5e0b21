package io.taffrail.broker.link;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.replication.ReplicationThrottle;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.runtime.Loop;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The fetchers of one loop's partitions, one per leader. A leader that has registered again may
 * have a new address, so it gets a new fetcher.
 */
final class ReplicaFetchers {

    private final Loop loop;
    private final BiFunction<NodeImage, Boolean, LeaderSource> sources;
    private final ReplicationThrottle throttle;

    // Owned by the loop.
    private final Map<PartitionId, Following> followings = new HashMap<>();
    private final Map<Integer, Running> running = new HashMap<>();
    private MetadataImage image = MetadataImage.EMPTY;

    private record Following(Partition partition, int leaderId, int leaderEpoch) {}

    private record Running(NodeImage leader, LeaderFetchers fetcher) {}

    /**
     * @param loop the partitions' loop, which also runs the fetchers
     */
    ReplicaFetchers(
            Loop loop,
            BiFunction<NodeImage, Boolean, LeaderSource> sources,
            ReplicationThrottle throttle) {
        this.throttle = throttle;
        this.loop = loop;
        this.sources = sources;
    }

    /** Makes the partition follow that broker in that epoch, replacing any earlier assignment. */
    void follow(Partition partition, int leaderId, int leaderEpoch) {
        loop.execute(() -> {
            stop(partition);
            followings.put(partition.id(), new Following(partition, leaderId, leaderEpoch));
            LeaderFetchers fetcher = fetcher(leaderId);
            if (fetcher != null) {
                fetcher.add(partition, leaderEpoch);
            }
        });
    }

    /** Stops fetching for the partition. */
    void unfollow(Partition partition) {
        loop.execute(() -> stop(partition));
    }

    private void stop(Partition partition) {
        Following before = followings.remove(partition.id());
        Running known = before == null ? null : running.get(before.leaderId());
        if (before != null && known != null) {
            known.fetcher().remove(partition.id());
            if (known.fetcher().isEmpty()) {
                known.fetcher().close();
                running.remove(before.leaderId());
            }
        }
    }

    /**
     * Applies a new image, in which nodes may have a new address. Thread-safe; images must be in
     * order.
     */
    void follow(MetadataImage next) {
        loop.execute(() -> {
            image = next;
            for (int leaderId :
                    followings.values().stream()
                            .mapToInt(Following::leaderId)
                            .distinct()
                            .toArray()) {
                Running known = running.get(leaderId);
                NodeImage now = next.node(leaderId);
                boolean isSame =
                        known != null && now != null && isSameRegistration(known.leader(), now);
                if (!isSame) {
                    restart(leaderId);
                }
            }
        });
    }

    private static boolean isSameRegistration(NodeImage before, NodeImage now) {
        return before.epoch() == now.epoch() && before.endpoints().equals(now.endpoints());
    }

    private void restart(int leaderId) {
        Running before = running.remove(leaderId);
        if (before != null) {
            before.fetcher().close();
        }
        LeaderFetchers fetcher = fetcher(leaderId);
        if (fetcher == null) {
            return;
        }
        for (Following each : followings.values()) {
            if (each.leaderId() == leaderId) {
                fetcher.add(each.partition(), each.leaderEpoch());
            }
        }
    }

    /** Null while the leader's address is unknown. */
    private @Nullable LeaderFetchers fetcher(int leaderId) {
        Running known = running.get(leaderId);
        if (known != null) {
            return known.fetcher();
        }
        NodeImage leader = image.node(leaderId);
        if (leader == null) {
            return null;
        }
        var fetcher =
                new LeaderFetchers(
                        "broker " + leaderId,
                        sources.apply(leader, false),
                        sources.apply(leader, true),
                        loop,
                        throttle);
        running.put(leaderId, new Running(leader, fetcher));
        return fetcher;
    }

    void close() {
        loop.execute(() -> {
            running.values().forEach(each -> each.fetcher().close());
            running.clear();
            followings.clear();
        });
    }
}
