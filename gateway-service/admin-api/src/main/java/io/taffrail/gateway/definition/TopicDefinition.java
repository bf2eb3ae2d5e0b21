package io.taffrail.gateway.definition;

import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A topic without its records.
 *
 * @param partitions null leaves them as they are, and gives a new topic the cluster's default
 * @param replicas of each partition; null as with partitions
 * @param settings all that the topic has of its own; null leaves them as they are
 * @param lines where it stands in its file
 */
public record TopicDefinition(
        String name,
        @Nullable Integer partitions,
        @Nullable Integer replicas,
        @Nullable Map<String, String> settings,
        Lines lines) {

    /**
     * The lines of a definition in its file, so that a refusal can name one.
     *
     * @param first where it begins; 0 when it comes from no file
     * @param members those of its members and settings
     */
    public record Lines(int first, Map<String, Integer> members) {

        static final Lines NONE = new Lines(0, Map.of());

        public Lines {
            members = Map.copyOf(members);
        }

        int of(String member) {
            return members.getOrDefault(member, first);
        }
    }

    public TopicDefinition {
        settings = settings == null ? null : Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /** The topic as it is now. */
    public static TopicDefinition of(TopicImage topic, MetadataImage image) {
        return new TopicDefinition(
                topic.name(),
                topic.partitions().size(),
                replicas(topic),
                image.configs(ConfigResource.topic(topic.name())),
                Lines.NONE);
    }

    /** Of each partition, also while some of them move. */
    static int replicas(TopicImage topic) {
        return topic.partitions().getFirst().targetReplicas().size();
    }
}
