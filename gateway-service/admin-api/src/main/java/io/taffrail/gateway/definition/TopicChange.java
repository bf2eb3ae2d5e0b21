package io.taffrail.gateway.definition;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The change that an import makes to one topic.
 *
 * @param isNew whether the topic is created
 * @param differences the changed values, starting with the partition count; never empty for an
 *     existing topic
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
     * A count or setting that changes.
     *
     * @param before null for the cluster default, and for a new topic
     * @param after null for the cluster default
     */
    public record Difference(String name, @Nullable String before, @Nullable String after) {}
}
