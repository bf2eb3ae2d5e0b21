package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Sends requests that change the cluster to the controller. */
public interface ClusterAdmin {

    CompletableFuture<CallResult<Done>> createTopic(NewTopic topic, boolean validateOnly);

    /** Deletes the topic by id, so that a later topic with the same name is never deleted. */
    CompletableFuture<CallResult<Done>> deleteTopic(TopicImage topic, boolean validateOnly);

    /** Raises the number of partitions to {@code totalCount}. */
    default CompletableFuture<CallResult<Done>> createPartitions(String topic, int totalCount) {
        return createPartitions(topic, totalCount, false);
    }

    /**
     * @param validateOnly whether to validate the request without adding partitions
     */
    CompletableFuture<CallResult<Done>> createPartitions(
            String topic, int totalCount, boolean validateOnly);

    /**
     * Sets the given settings and leaves the others unchanged. A null value restores the default.
     */
    default CompletableFuture<CallResult<Done>> alterConfigs(
            ConfigResource resource, List<ConfigChange> changes) {
        return alterConfigs(resource, changes, false);
    }

    /**
     * @param validateOnly whether to validate the change without applying it
     */
    CompletableFuture<CallResult<Done>> alterConfigs(
            ConfigResource resource, List<ConfigChange> changes, boolean validateOnly);

    /** Allocates a unique producer id. */
    CompletableFuture<CallResult<ProducerIdentity>> newProducerId();

    /** The change was applied. */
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

    /** One setting to change; a null value restores its default. */
    record ConfigChange(String name, @Nullable String value, Edit edit) {

        /** The value replaces the setting, or is added to or removed from a list atomically. */
        public enum Edit {
            SET,
            APPEND,
            SUBTRACT
        }

        public ConfigChange(String name, @Nullable String value) {
            this(name, value, Edit.SET);
        }
    }

    /** The id and epoch of an idempotent producer. */
    record ProducerIdentity(long id, short epoch) {}
}
