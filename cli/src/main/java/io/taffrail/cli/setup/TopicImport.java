package io.taffrail.cli.setup;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What an import of {@link TopicDefinitions} does to one topic.
 *
 * @param changes objects with a name, before and after
 */
public record TopicImport(
        String name,
        boolean isNew,
        boolean mayDeleteRecords,
        JsonNode changes,
        @Nullable String warning) {

    /** The changed topics in the gateway's response. */
    public static List<TopicImport> of(JsonNode response) {
        return response.path("data")
                .valueStream()
                .map(topic ->
                        new TopicImport(
                                topic.path("topic_name").asString(),
                                topic.path("is_new").asBoolean(),
                                topic.path("may_delete_records").asBoolean(),
                                topic.path("changes"),
                                topic.path("warning").stringValue(null)))
                .toList();
    }
}
