package io.taffrail.protocol.api;

import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import org.jspecify.annotations.Nullable;

/**
 * Maps a group or a transactional id to its coordinator partition. The hash is the same as Kafka's,
 * so that Kafka's tools and data migrated from a Kafka cluster use the same partition.
 */
public final class CoordinatorPartitioner {

    /** The key types of FindCoordinator (KIP-98, KIP-932). */
    public static final byte GROUP = 0;

    public static final byte TRANSACTION = 1;
    public static final byte SHARE = 2;

    private CoordinatorPartitioner() {}

    /**
     * @param key a group id or a transactional id
     * @param partitions the partition count of the topic that stores its state
     * @return the number of the partition that stores it
     */
    public static int partitionOf(String key, int partitions) {
        int hash = key.hashCode();
        // The absolute value of MIN_VALUE is negative.
        return hash == Integer.MIN_VALUE ? 0 : Math.abs(hash) % partitions;
    }

    /** The partition that stores the group's state, or null if the topic does not exist yet. */
    public static @Nullable PartitionImage partitionOf(String groupId, MetadataImage image) {
        return partitionOf(CoordinatedTopics.CONSUMER_OFFSETS, groupId, image);
    }

    /**
     * The partition that stores the transaction's state, or null if the topic does not exist yet.
     */
    public static @Nullable PartitionImage partitionOfTransaction(
            String transactionalId, MetadataImage image) {
        return partitionOf(CoordinatedTopics.TRANSACTION_STATE, transactionalId, image);
    }

    private static @Nullable PartitionImage partitionOf(
            String name, String key, MetadataImage image) {
        TopicImage topic = image.topic(name);
        return topic == null ? null : topic.partition(partitionOf(key, topic.partitions().size()));
    }
}
