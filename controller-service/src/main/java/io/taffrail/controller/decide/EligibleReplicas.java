package io.taffrail.controller.decide;

import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import java.util.stream.Stream;

/**
 * Computes the eligible leader replicas (KIP-966): replicas outside the ISR that have all
 * acknowledged records. While fewer than {@code min.insync.replicas} are in sync, the high
 * watermark does not advance, so a replica that leaves the ISR then lacks nothing, and may lead if
 * no in-sync replica can.
 *
 * <p>The minimum is the cluster-wide value. A leader that used a lower value of its own would
 * acknowledge records that an eligible replica lacks.
 */
final class EligibleReplicas {

    private final EffectiveConfigs configs;
    private final MetadataImage image;

    EligibleReplicas(MetadataImage image) {
        this.image = image;
        this.configs = EffectiveConfigs.ofCluster(image);
    }

    /** The ELR that results when the given ISR replaces the partition's current one. */
    List<Integer> forIsr(String topic, PartitionImage present, List<Integer> newIsr) {
        return forReplicas(topic, present, present.replicas(), present.addingReplicas(), newIsr);
    }

    /** The ELR that results when the given replicas and ISR replace the current ones. */
    List<Integer> forReplicas(
            String topic,
            PartitionImage present,
            List<Integer> replicas,
            List<Integer> adding,
            List<Integer> newIsr) {
        return newIsr.size() >= effectiveMinIsr(topic, replicas, adding)
                ? List.of()
                : Stream.concat(present.elr().stream(), present.isr().stream())
                        .distinct()
                        .filter(id -> replicas.contains(id) && !newIsr.contains(id))
                        .toList();
    }

    /** The number of in-sync replicas that the high watermark needs to advance. */
    int effectiveMinIsr(String topic, PartitionImage partition) {
        return effectiveMinIsr(topic, partition.replicas(), partition.addingReplicas());
    }

    private int effectiveMinIsr(String topic, List<Integer> replicas, List<Integer> adding) {
        boolean ignoresAdded =
                image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.MINIMUM_WITHOUT_ADDED;
        return Math.min(
                configs.topicInt(topic, TopicConfigs.MIN_INSYNC_REPLICAS),
                replicas.size() - (ignoresAdded ? adding.size() : 0));
    }

    boolean mayBeUnclean(String topic) {
        return configs.topicBoolean(topic, TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE);
    }

    boolean isActive(int nodeId) {
        NodeImage node = image.node(nodeId);
        return node != null && node.isActive();
    }
}
