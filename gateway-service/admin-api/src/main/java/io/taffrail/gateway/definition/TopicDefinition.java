package io.taffrail.gateway.definition;

import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A topic without its records.
 *
 * @param partitions the partition count; null keeps the current count, or uses the cluster default
 *     for a new topic
 * @param replicas the replication factor; null as for partitions
 * @param settings all of the topic's overrides, except those of a mirror, so that an import neither
 *     promotes a topic nor creates a mirrored one; null keeps the current ones
 * @param lines its location in the file
 */
public record TopicDefinition(
        String name,
        @Nullable Integer partitions,
        @Nullable Integer replicas,
        @Nullable Map<String, String> settings,
        Lines lines) {

    /**
     * The line numbers of a definition in its file, for error messages.
     *
     * @param first its first line; 0 if it does not come from a file
     * @param fields the lines of its fields and settings
     */
    public record Lines(int first, Map<String, Integer> fields) {

        static final Lines NONE = new Lines(0, Map.of());

        public Lines {
            fields = Map.copyOf(fields);
        }

        int of(String field) {
            return fields.getOrDefault(field, first);
        }
    }

    public TopicDefinition {
        settings =
                settings == null
                        ? null
                        : Collections.unmodifiableMap(MirrorConfigs.without(settings));
    }

    /** The current definition of the topic. */
    public static TopicDefinition of(TopicImage topic, MetadataImage image) {
        return new TopicDefinition(
                topic.name(),
                topic.partitions().size(),
                replicas(topic),
                image.configs(ConfigResource.topic(topic.name())),
                Lines.NONE);
    }

    /** The replication factor. During a reassignment, that of the target. */
    static int replicas(TopicImage topic) {
        return topic.partitions().getFirst().targetReplicas().size();
    }
}
