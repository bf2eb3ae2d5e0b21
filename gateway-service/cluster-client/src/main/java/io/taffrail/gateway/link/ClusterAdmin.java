package io.taffrail.gateway.link;

import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Asks the controller to change the cluster. */
public interface ClusterAdmin {

    CompletableFuture<Answer<Done>> createTopic(NewTopic topic, boolean validateOnly);

    /** Deletes the topic by its id, and so never a later topic with the same name. */
    CompletableFuture<Answer<Done>> deleteTopic(TopicImage topic, boolean validateOnly);

    /** Raises the number of partitions to {@code totalCount}. */
    default CompletableFuture<Answer<Done>> createPartitions(String topic, int totalCount) {
        return createPartitions(topic, totalCount, false);
    }

    /**
     * @param validateOnly whether to say only if they could be added
     */
    CompletableFuture<Answer<Done>> createPartitions(
            String topic, int totalCount, boolean validateOnly);

    /** Sets the given settings and leaves the others; a null value goes back to the default. */
    default CompletableFuture<Answer<Done>> alterConfigs(
            ConfigResource resource, List<ConfigChange> changes) {
        return alterConfigs(resource, changes, false);
    }

    /**
     * @param validateOnly whether to say only if the change could be made
     */
    CompletableFuture<Answer<Done>> alterConfigs(
            ConfigResource resource, List<ConfigChange> changes, boolean validateOnly);

    /** A producer id that no other producer has. */
    CompletableFuture<Answer<ProducerIdentity>> newProducerId();

    /** A change was made. */
    record Done() {
        public static final Done DONE = new Done();
    }

    /**
     * A topic to create.
     *
     * @param partitionCount -1 for the cluster's default
     * @param replicationFactor -1 for the cluster's default
     * @param assignments the replicas of each partition, or empty for the controller to place them
     */
    record NewTopic(
            String name,
            int partitionCount,
            short replicationFactor,
            Map<Integer, List<Integer>> assignments,
            Map<String, String> configs) {}

    /**
     * One setting to change; null returns it to its default.
     *
     * @param isAppended whether the value is added to a list, atomically
     */
    record ConfigChange(String name, @Nullable String value, boolean isAppended) {

        public ConfigChange(String name, @Nullable String value) {
            this(name, value, false);
        }
    }

    /** An idempotent producer's name in the log. */
    record ProducerIdentity(long id, short epoch) {}
}
