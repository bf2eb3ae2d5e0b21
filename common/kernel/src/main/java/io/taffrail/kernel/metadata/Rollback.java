package io.taffrail.kernel.metadata;

import org.jspecify.annotations.Nullable;

/**
 * Detects metadata that was restored from an older copy, by the changes that it lacks. The log
 * index does not show them, because entries without a change raise it too.
 */
public final class Rollback {

    private Rollback() {}

    /**
     * What the controller has lost, or null.
     *
     * @param known the image that a node had before it requested {@code current}
     */
    public static @Nullable String between(MetadataImage known, MetadataImage current) {
        if (known.clusterId().isEmpty()) {
            // The node lost its connection before its first metadata arrived.
            return null;
        }
        if (!known.clusterId().equals(current.clusterId())) {
            return "cluster id " + known.clusterId();
        }
        if (current.nextProducerId() < known.nextProducerId()) {
            return "producer id " + (known.nextProducerId() - 1);
        }
        boolean knowsDeletions = !current.recovery().isFull();
        long lastMs = known.recovery().times().lastMs();
        if (current.recovery().times().lacks(lastMs)) {
            return "the change at " + lastMs + " ms since 1970";
        }
        for (TopicImage topic : known.topics()) {
            if (current.topic(topic.id()) == null) {
                if (knowsDeletions && !current.recovery().wasDeleted(topic.id(), topic.name())) {
                    return "topic " + topic.name();
                }
                continue;
            }
            for (PartitionImage before : topic.partitions()) {
                PartitionImage now = current.partition(topic.id(), before.partition());
                if (now == null || now.partitionEpoch() < before.partitionEpoch()) {
                    return "partition epoch %d of %s-%d"
                            .formatted(before.partitionEpoch(), topic.name(), before.partition());
                }
            }
        }
        return null;
    }
}
