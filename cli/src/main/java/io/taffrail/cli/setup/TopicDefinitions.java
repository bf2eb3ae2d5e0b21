package io.taffrail.cli.setup;

import io.taffrail.cli.command.Futures;
import io.taffrail.cli.command.MissingTopic;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Reads topic definitions for {@code export} and {@code topic export}. It uses Kafka's protocol, so
 * that the latter also works against a Kafka cluster.
 */
public final class TopicDefinitions {

    /** The route to which {@code apply} and {@code topic import} send them. */
    public static final String PATH = "topic-definitions";

    /**
     * @param settings the topic's own, sorted by name
     */
    public record Definition(
            String name, int partitions, int replicas, Map<String, String> settings) {}

    private TopicDefinitions() {}

    /** All except the internal ones. */
    public static Set<String> names(Admin admin) {
        return Futures.get(admin.listTopics().listings()).stream()
                .filter(topic -> !topic.isInternal())
                .map(TopicListing::name)
                .collect(Collectors.toSet());
    }

    /** Sorted by name. */
    public static List<Definition> read(Admin admin, Collection<String> names) {
        var descriptions = new TreeMap<>(MissingTopic.describe(admin, names));
        Map<ConfigResource, Config> settings =
                Futures.get(
                        admin.describeConfigs(
                                        descriptions.keySet().stream()
                                                .map(TopicDefinitions::resource)
                                                .toList())
                                .all());
        Map<TopicPartition, PartitionReassignment> moving = reassignments(admin);
        return descriptions.values().stream()
                .map(topic ->
                        new Definition(
                                topic.name(),
                                topic.partitions().size(),
                                replicationFactor(topic, moving),
                                own(
                                        Objects.requireNonNull(
                                                settings.get(resource(topic.name()))),
                                        ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)))
                .toList();
    }

    /** Empty if the user may not list them. */
    private static Map<TopicPartition, PartitionReassignment> reassignments(Admin admin) {
        try {
            return Futures.get(admin.listPartitionReassignments().reassignments());
        } catch (AuthorizationException e) {
            return Map.of();
        }
    }

    /** During a reassignment, the replica list has both the old and the new replicas. */
    private static int replicationFactor(
            TopicDescription topic, Map<TopicPartition, PartitionReassignment> moving) {
        PartitionReassignment first = moving.get(new TopicPartition(topic.name(), 0));
        return first == null
                ? topic.partitions().stream()
                        .mapToInt(partition -> partition.replicas().size())
                        .min()
                        .orElseThrow()
                : first.replicas().size() - first.removingReplicas().size();
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    static Map<String, String> own(Config settings, ConfigEntry.ConfigSource source) {
        var own = new TreeMap<String, String>();
        for (ConfigEntry entry : settings.entries()) {
            if (entry.source() == source && entry.value() != null) {
                own.put(entry.name(), entry.value());
            }
        }
        return own;
    }
}
