package io.taffrail.copy;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.StateTopics;

/** Decides how many replicas a restored or mirrored topic gets. Pure. */
public final class CopiedReplicas {

    private CopiedReplicas() {}

    /**
     * As many as it had or the target's default, whichever is more, as far as the brokers allow.
     */
    public static int count(MetadataImage target, String topic, int original) {
        long brokers =
                target.nodes().stream()
                        .filter(node ->
                                node.role() == NodeRole.BROKER
                                        && !RebalanceConfigs.isDecommissioned(target, node.id()))
                        .count();
        int usual =
                StateTopics.contains(topic)
                        ? 3
                        : EffectiveConfigs.ofCluster(target)
                                .brokerInt(BrokerConfigs.DEFAULT_REPLICATION_FACTOR);
        return (int) Math.min(brokers, Math.max(original, usual));
    }
}
