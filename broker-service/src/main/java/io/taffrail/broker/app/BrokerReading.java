package io.taffrail.broker.app;

import io.taffrail.broker.BrokerNode;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.ReplicaLag;
import io.taffrail.broker.storage.read.LogCompactionStatus;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a broker's partitions for one scrape. Taking it opens no log and waits for no loop.
 *
 * @param partitions sorted by topic and partition
 * @param topics the number of distinct topics
 * @param takenMs monotonic time
 */
record BrokerReading(List<Replica> partitions, int topics, long takenMs) {

    /**
     * The state of one partition.
     *
     * @param isLeader whether the metadata names this broker as the leader
     * @param needed {@code min.insync.replicas}, or the number of replicas if that is lower
     * @param view null until the log is opened
     * @param lag null if this broker is not a follower
     * @param compaction null if the log is not compacted or not open
     * @param dirtyRatioMin {@code min.cleanable.dirty.ratio}; 1 if {@code min.compaction.lag.ms}
     *     protects new records, so that compaction is never reported as due
     */
    record Replica(
            String topic,
            String partition,
            boolean isLeader,
            boolean isInIsr,
            int replicas,
            int inSync,
            int needed,
            boolean isReassigning,
            boolean isOffline,
            long sizeBytes,
            @Nullable PartitionView view,
            @Nullable ReplicaLag lag,
            @Nullable LogCompactionStatus compaction,
            double dirtyRatioMin) {

        boolean isUnderReplicated() {
            return isLeader && inSync < replicas;
        }

        boolean isUnderMinIsr() {
            return isLeader && inSync < needed;
        }

        boolean isAtMinIsr() {
            return isLeader && inSync == needed;
        }

        boolean isCompactionDue() {
            return compaction != null && compaction.dirtyRatio() > dirtyRatioMin;
        }
    }

    static BrokerReading of(BrokerNode node, long takenMs) {
        MetadataImage image = node.image();
        var configs = EffectiveConfigs.ofCluster(image);
        Map<String, Thresholds> thresholds = new HashMap<>();
        List<Partition> partitions = new ArrayList<>(node.partitions());
        partitions.sort(
                Comparator.comparing((Partition partition) -> partition.id().topic())
                        .thenComparing(partition -> partition.id().partition()));
        List<Replica> replicas = new ArrayList<>(partitions.size());
        for (Partition partition : partitions) {
            Thresholds ofTopic =
                    thresholds.computeIfAbsent(
                            partition.id().topic(), topic -> Thresholds.of(configs, topic));
            replicas.add(replica(partition, node.nodeId(), image, ofTopic));
        }
        return new BrokerReading(replicas, thresholds.size(), takenMs);
    }

    /** The thresholds from a topic's settings. */
    private record Thresholds(int minInSyncReplicas, double dirtyRatioMin) {

        static Thresholds of(EffectiveConfigs configs, String topic) {
            boolean isSafeAtFirst =
                    configs.topicLong(topic, TopicConfigs.MIN_COMPACTION_LAG_MS) > 0;
            return new Thresholds(
                    configs.topicInt(topic, TopicConfigs.MIN_INSYNC_REPLICAS),
                    isSafeAtFirst
                            ? 1
                            : configs.topicDouble(topic, TopicConfigs.MIN_CLEANABLE_DIRTY_RATIO));
        }
    }

    private static Replica replica(
            Partition partition, int localId, MetadataImage image, Thresholds thresholds) {
        var id = partition.id();
        PartitionView view = partition.view();
        PartitionImage now = image.partition(id.topicId(), id.partition());
        boolean isOffline = view != null && view.leaderEpoch() < 0;
        String number = Integer.toString(id.partition());
        if (now == null) {
            // The partition was just deleted, or is not in this image yet.
            return new Replica(
                    id.topic(),
                    number,
                    false,
                    false,
                    0,
                    0,
                    0,
                    false,
                    isOffline,
                    0,
                    view,
                    null,
                    null,
                    0);
        }
        return new Replica(
                id.topic(),
                number,
                now.leader() == localId,
                now.isr().contains(localId),
                now.replicationFactor(),
                now.isr().size(),
                now.effectiveMinIsr(thresholds.minInSyncReplicas()),
                now.isReassigning(),
                isOffline,
                partition.sizeBytes(),
                view,
                partition.replicaLag(),
                partition.compaction(),
                thresholds.dirtyRatioMin());
    }
}
