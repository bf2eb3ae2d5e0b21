package io.taffrail.gateway.definition;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an import does to one topic.
 *
 * @param isNew whether the topic is created
 * @param differences what changes, the partitions first; never empty for a topic that exists
 * @param mayDeleteRecords whether retention or compaction keeps less than before
 */
public record TopicChange(
        TopicDefinition wanted,
        boolean isNew,
        List<Difference> differences,
        boolean mayDeleteRecords) {

    public TopicChange {
        differences = List.copyOf(differences);
    }

    /**
     * A number or a setting that changes.
     *
     * @param before null for the cluster's value, and for a new topic
     * @param after null for the cluster's value
     */
    public record Difference(String name, @Nullable String before, @Nullable String after) {}
}
