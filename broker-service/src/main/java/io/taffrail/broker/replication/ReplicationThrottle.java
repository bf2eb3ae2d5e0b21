package io.taffrail.broker.replication;

import io.taffrail.kernel.balance.RebalanceState;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.config.ThrottledReplicas;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Prevents the copying of new replicas from starving other traffic (KIP-73). For the replicas
 * listed in their topics' settings, a broker sends and fetches no more than its leader and follower
 * rates allow. An in-sync replica is never throttled, nor is one that has reached the high
 * watermark and is about to join, because producers wait for both.
 *
 * <p>Thread-safe.
 */
public final class ReplicationThrottle {

    /** A change of the rate or of the lists is noticed within this time. */
    private static final long RECHECK_MS = 1_000;

    private final int localId;
    private final ByteRate asLeader;
    private final ByteRate asFollower;

    /** The parsed throttled-replica lists of topics; guarded by itself. */
    private final Map<String, ThrottledReplicas> parsed = new HashMap<>();

    private volatile MetadataImage image = MetadataImage.EMPTY;

    /**
     * During a rebalance, all new replicas are throttled, whether or not their topics list them.
     */
    private volatile boolean isRebalancing;

    public ReplicationThrottle(int localId, Clock clock) {
        this.localId = localId;
        this.asLeader = new ByteRate(clock);
        this.asFollower = new ByteRate(clock);
    }

    /** Call with images in order. */
    public void follow(MetadataImage next, EffectiveConfigs configs) {
        image = next;
        synchronized (parsed) {
            parsed.clear();
        }
        isRebalancing = RebalanceState.of(next) != null;
        long limit =
                isRebalancing ? configs.brokerLong(RebalanceConfigs.THROTTLE) : ByteRate.UNLIMITED;
        asLeader.limit(
                Math.min(
                        limit,
                        configs.brokerLong(BrokerConfigs.LEADER_REPLICATION_THROTTLED_RATE)));
        asFollower.limit(
                Math.min(
                        limit,
                        configs.brokerLong(BrokerConfigs.FOLLOWER_REPLICATION_THROTTLED_RATE)));
    }

    /**
     * Whether the data that this broker sends to that follower is throttled.
     *
     * @param fetchOffset the follower's fetch offset
     */
    public boolean isThrottledAsLeader(
            UUID topicId, int partition, int follower, long fetchOffset, long highWatermark) {
        return asLeader.isLimited()
                && fetchOffset < highWatermark
                && isCatchingUp(topicId, partition, follower)
                && (isRebalanced(topicId, partition, follower)
                        || isListed(TopicConfigs.LEADER_THROTTLED_REPLICAS, topicId, partition));
    }

    /**
     * Whether the data that this broker fetches for that partition is throttled.
     *
     * @param fetchOffset this broker's fetch offset
     * @param highWatermark the leader's last reported high watermark
     */
    public boolean isThrottledAsFollower(
            UUID topicId, int partition, long fetchOffset, long highWatermark) {
        return asFollower.isLimited()
                && fetchOffset < highWatermark
                && isCatchingUp(topicId, partition, localId)
                && (isRebalanced(topicId, partition, localId)
                        || isListed(TopicConfigs.FOLLOWER_THROTTLED_REPLICAS, topicId, partition));
    }

    /** Whether the leader quota is currently exhausted. */
    public boolean isLeaderQuotaExhausted() {
        return asLeader.waitMs() > 0;
    }

    /**
     * The milliseconds until throttled data may be sent or the quota should be rechecked; 0 for
     * immediately.
     */
    public long waitMsAsLeader() {
        return Math.min(RECHECK_MS, asLeader.waitMs());
    }

    public void sentAsLeader(long bytes) {
        asLeader.used(bytes);
    }

    public void fetchedAsFollower(long bytes) {
        asFollower.used(bytes);
    }

    /**
     * The milliseconds until throttled data may be fetched or the quota should be rechecked; 0 for
     * immediately.
     */
    public long waitMsAsFollower() {
        return Math.min(RECHECK_MS, asFollower.waitMs());
    }

    private boolean isRebalanced(UUID topicId, int partition, int replica) {
        PartitionImage now = isRebalancing ? image.partition(topicId, partition) : null;
        return now != null && now.addingReplicas().contains(replica);
    }

    private boolean isCatchingUp(UUID topicId, int partition, int replica) {
        PartitionImage now = image.partition(topicId, partition);
        return now != null && !now.isr().contains(replica);
    }

    private boolean isListed(String setting, UUID topicId, int partition) {
        MetadataImage now = image;
        var topic = now.topic(topicId);
        String list =
                topic == null ? null : now.configs(ConfigResource.topic(topic.name())).get(setting);
        return list != null && parsed(list).contains(partition, localId);
    }

    private ThrottledReplicas parsed(String list) {
        synchronized (parsed) {
            return parsed.computeIfAbsent(list, ThrottledReplicas::of);
        }
    }
}
