package io.taffrail.gateway.registry;

import io.taffrail.gateway.schema.TopicSubjects;
import io.taffrail.kernel.config.SchemaConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.schema.RecordName;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the topics whose permissions cover a subject that is named after a record type. */
final class SubjectTopics {

    private static final String BY_RECORD = "RecordNameStrategy";

    private SubjectTopics() {}

    /**
     * A name alone proves nothing: {@code carts-eu} may be a custom subject of another team. The
     * subject's schemas must describe a record with the name.
     *
     * @param mayBeShared whether to include the topics that are configured with RecordNameStrategy.
     *     They share the subject, so none of them may add a version to it. False for an operation
     *     that needs an existing version as proof
     * @param added the result of a registration, or null
     */
    static List<String> of(
            RegistryImage image,
            MetadataImage cluster,
            String subject,
            boolean mayBeShared,
            @Nullable RegisteredSchema added) {
        String name = Subject.parse(subject).name();
        int dash = name.lastIndexOf('-');
        String record = name.substring(dash + 1);
        Collection<RegisteredSchema> versions = image.versions(subject).values();
        boolean isOfRecord =
                TopicSubjects.topicOf(subject).equals(name)
                        && (mayBeShared || !versions.isEmpty())
                        && Stream.concat(versions.stream(), Stream.ofNullable(added))
                                .allMatch(each -> RecordName.isOf(each, record));
        if (isOfRecord && dash > 0) {
            return List.of(name.substring(0, dash));
        }
        boolean isEvolved = added != null && !versions.isEmpty() && !versions.contains(added);
        if (!isOfRecord || !mayBeShared || isEvolved) {
            return List.of();
        }
        return cluster.topics().stream()
                .map(TopicImage::name)
                .filter(topic -> namesByRecord(cluster.configs(ConfigResource.topic(topic))))
                .toList();
    }

    private static boolean namesByRecord(Map<String, String> settings) {
        return Stream.of(SchemaConfigs.KEY_STRATEGY, SchemaConfigs.VALUE_STRATEGY)
                .anyMatch(setting ->
                        ("." + settings.getOrDefault(setting, "")).endsWith("." + BY_RECORD));
    }
}
