package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts derived from a metadata image in one pass over all partitions, and cached until the image
 * changes.
 *
 * @param troubled topics with offline or under-replicated partitions
 * @param leaders the number of partitions that each broker leads
 * @param replicas the number of replicas on each broker
 * @param coordinated the number of {@code __consumer_offsets} partitions that each gateway
 *     coordinates
 * @param topics excludes internal topics, as do {@code partitions} and {@code singleReplicaTopics}
 * @param withoutLeader the offline partitions, with all of their replicas
 * @param belowMinimum the partitions below {@code min.insync.replicas}, with their out-of-sync
 *     replicas
 * @param missing for each broker, the number of online partitions on which its replica is out of
 *     sync
 */
record ImageTally(
        MetadataImage image,
        int topics,
        int partitions,
        int singleReplicaTopics,
        int offline,
        int underReplicated,
        int underMinIsr,
        Map<String, Trouble> troubled,
        Map<Integer, Integer> leaders,
        Map<Integer, Integer> replicas,
        Map<Integer, Integer> coordinated,
        AffectedPartitions withoutLeader,
        AffectedPartitions belowMinimum,
        Map<Integer, Integer> missing) {

    /** How many partitions of a topic are offline or under-replicated. */
    record Trouble(int offline, int underReplicated) {
        static final Trouble NONE = new Trouble(0, 0);
    }

    static ImageTally of(MetadataImage image) {
        var walk = new Walk(EffectiveConfigs.ofCluster(image));
        image.topics().forEach(walk::count);
        return new ImageTally(
                image,
                walk.topics,
                walk.partitions,
                walk.singleReplicaTopics,
                walk.offline,
                walk.underReplicated,
                walk.underMinIsr,
                walk.troubled,
                walk.leaders,
                walk.replicas,
                walk.coordinated,
                walk.withoutLeader,
                walk.belowMinimum,
                walk.missing);
    }

    static int fewestReplicas(TopicImage topic) {
        return topic.partitions().stream()
                .mapToInt(PartitionImage::replicationFactor)
                .min()
                .orElse(0);
    }

    Trouble trouble(String topic) {
        return troubled.getOrDefault(topic, Trouble.NONE);
    }

    /** Whether the partition is offline or below {@code min.insync.replicas}. */
    boolean isUnwritable(TopicPartition id) {
        PartitionImage partition = image.partition(id.topic(), id.partition());
        return partition != null
                && (!partition.hasLeader()
                        || isBelowMinimum(
                                EffectiveConfigs.ofCluster(image), id.topic(), partition));
    }

    private static boolean isBelowMinimum(
            EffectiveConfigs configs, String topic, PartitionImage partition) {
        int min = configs.topicInt(topic, TopicConfigs.MIN_INSYNC_REPLICAS);
        return partition.isr().size() < partition.effectiveMinIsr(min);
    }

    private static final class Walk {

        final EffectiveConfigs configs;
        final Map<String, Trouble> troubled = new HashMap<>();
        final Map<Integer, Integer> leaders = new HashMap<>();
        final Map<Integer, Integer> replicas = new HashMap<>();
        final Map<Integer, Integer> coordinated = new HashMap<>();
        final AffectedPartitions withoutLeader = new AffectedPartitions();
        final AffectedPartitions belowMinimum = new AffectedPartitions();
        final Map<Integer, Integer> missing = new TreeMap<>();
        int topics;
        int partitions;
        int singleReplicaTopics;
        int offline;
        int underReplicated;
        int underMinIsr;

        Walk(EffectiveConfigs configs) {
            this.configs = configs;
        }

        void count(TopicImage topic) {
            int offlineHere = 0;
            int underReplicatedHere = 0;
            boolean isCoordinated = topic.name().equals(CoordinatedTopics.CONSUMER_OFFSETS);
            for (PartitionImage partition : topic.partitions()) {
                partition.replicas().forEach(id -> replicas.merge(id, 1, Integer::sum));
                if (partition.hasLeader()) {
                    leaders.merge(partition.leader(), 1, Integer::sum);
                } else {
                    offlineHere++;
                    withoutLeader.add(topic.name(), partition.partition(), partition.replicas());
                }
                if (partition.isr().size() < partition.replicationFactor()) {
                    underReplicatedHere++;
                    countOutOfSync(topic, partition);
                }
                if (isCoordinated && partition.hasCoordinator()) {
                    coordinated.merge(partition.coordinator(), 1, Integer::sum);
                }
            }
            if (!topic.internal()) {
                topics++;
                partitions += topic.partitions().size();
                singleReplicaTopics += fewestReplicas(topic) == 1 ? 1 : 0;
            }
            offline += offlineHere;
            underReplicated += underReplicatedHere;
            if (offlineHere + underReplicatedHere > 0) {
                troubled.put(topic.name(), new Trouble(offlineHere, underReplicatedHere));
            }
        }

        private void countOutOfSync(TopicImage topic, PartitionImage partition) {
            List<Integer> lacking =
                    partition.replicas().stream()
                            .filter(id -> !partition.isr().contains(id))
                            .filter(id -> !partition.addingReplicas().contains(id))
                            .toList();
            boolean isBelowMinimum = isBelowMinimum(configs, topic.name(), partition);
            underMinIsr += isBelowMinimum ? 1 : 0;
            if (!partition.hasLeader()) {
                return;
            }
            lacking.forEach(id -> missing.merge(id, 1, Integer::sum));
            if (isBelowMinimum) {
                belowMinimum.add(topic.name(), partition.partition(), lacking);
            }
        }
    }
}
