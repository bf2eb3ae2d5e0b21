package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;

/**
 * Adds new partitions of a topic to the subscriptions that read all of it. Subscriptions that name
 * their partitions, or are assigned them by a group, do not change.
 */
final class TopicGrowth {

    private final ClusterMetadata metadata;
    private final List<String> topics;
    private volatile int followed;

    TopicGrowth(ClusterMetadata metadata, SubscribeOptions options, Subscription subscription) {
        boolean isOfAll = !subscription.isAssigned() && options.partitions().isEmpty();
        this.metadata = metadata;
        this.topics = isOfAll ? options.topics() : List.of();
        this.followed = isOfAll ? subscription.cursors().size() : 0;
    }

    /** Whether the partition count has changed. Any thread. */
    boolean hasChanged() {
        return partitions() != followed;
    }

    /** Adds the new partitions, from their start. Call it on the subscription's thread. */
    void follow(Subscription subscription) {
        int now = partitions();
        if (now == followed) {
            return;
        }
        followed = now;
        for (String name : topics) {
            TopicImage topic = metadata.image().topic(name);
            if (topic == null) {
                continue;
            }
            for (PartitionImage partition : topic.partitions()) {
                var key = new TopicPartition(name, partition.partition());
                if (!subscription.has(key)) {
                    subscription.add(key, topic.id(), 0);
                }
            }
        }
    }

    private int partitions() {
        int count = 0;
        for (int i = 0; i < topics.size(); i++) {
            TopicImage topic = metadata.image().topic(topics.get(i));
            count += topic == null ? 0 : topic.partitions().size();
        }
        return count;
    }
}
