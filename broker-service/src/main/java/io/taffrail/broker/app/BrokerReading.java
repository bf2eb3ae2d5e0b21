package io.taffrail.broker.app;

import io.taffrail.broker.BrokerNode;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.ReplicaLag;
import io.taffrail.broker.storage.read.CompactionStanding;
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
 * A broker's partitions as one scrape finds them: one look at each, which opens no log and waits
 * for no loop.
 *
 * @param partitions by topic and number
 * @param topics how many topics they are of
 * @param takenMs a stopwatch's reading
 */
record BrokerReading(List<Replica> partitions, int topics, long takenMs) {

    /**
     * One partition.
     *
     * @param isLeader whether this broker leads, as the controller says
     * @param needed {@code min.insync.replicas}, or all replicas where there are fewer
     * @param view null while its log has not been opened, so that its size is not known
     * @param lag null where this broker does not follow
     * @param compaction null for a log that is not compacted, or not open
     * @param dirtyRatioMin {@code min.cleanable.dirty.ratio}; 1 where {@code min.compaction.lag.ms}
     *     keeps new records from compaction, so that it is never due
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
            @Nullable CompactionStanding compaction,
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
        Map<String, Bounds> bounds = new HashMap<>();
        List<Partition> partitions = new ArrayList<>(node.partitions());
        partitions.sort(
                Comparator.comparing((Partition partition) -> partition.id().topic())
                        .thenComparing(partition -> partition.id().partition()));
        List<Replica> replicas = new ArrayList<>(partitions.size());
        for (Partition partition : partitions) {
            Bounds ofTopic =
                    bounds.computeIfAbsent(
                            partition.id().topic(), topic -> Bounds.of(configs, topic));
            replicas.add(replica(partition, node.nodeId(), image, ofTopic));
        }
        return new BrokerReading(replicas, bounds.size(), takenMs);
    }

    /** What a topic's settings say of its partitions. */
    private record Bounds(int minInSyncReplicas, double dirtyRatioMin) {

        static Bounds of(EffectiveConfigs configs, String topic) {
            boolean isSafeAtFirst =
                    configs.topicLong(topic, TopicConfigs.MIN_COMPACTION_LAG_MS) > 0;
            return new Bounds(
                    configs.topicInt(topic, TopicConfigs.MIN_INSYNC_REPLICAS),
                    isSafeAtFirst
                            ? 1
                            : configs.topicDouble(topic, TopicConfigs.MIN_CLEANABLE_DIRTY_RATIO));
        }
    }

    private static Replica replica(
            Partition partition, int localId, MetadataImage image, Bounds bounds) {
        var id = partition.id();
        PartitionView view = partition.view();
        PartitionImage now = image.partition(id.topicId(), id.partition());
        boolean isOffline = view != null && view.leaderEpoch() < 0;
        String number = Integer.toString(id.partition());
        if (now == null) {
            // Deleted meanwhile, or not said by this image yet.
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
                now.neededInSync(bounds.minInSyncReplicas()),
                now.isReassigning(),
                isOffline,
                partition.sizeBytes(),
                view,
                partition.replicaLag(),
                partition.compaction(),
                bounds.dirtyRatioMin());
    }
}
