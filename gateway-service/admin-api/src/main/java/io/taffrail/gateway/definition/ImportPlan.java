package io.taffrail.gateway.definition;

import io.taffrail.gateway.definition.TopicChange.Difference;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicNames;
import io.taffrail.kernel.metadata.WebhookTopics;
import io.taffrail.plan.MirroredChanges;
import io.taffrail.plan.Plan;
import io.taffrail.plan.PlanException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The changes that make the cluster match the topics of a file. Topics that are not in the file are
 * left unchanged.
 *
 * @param unchangedCount the number of topics that already match the file
 * @param errors the errors that prevent the import, each with its line; nothing may be changed
 *     unless this is empty
 */
public record ImportPlan(List<TopicChange> changes, int unchangedCount, List<String> errors) {

    public static final String PARTITIONS = "partitions";
    public static final String REPLICAS = "replicas";

    public ImportPlan {
        changes = List.copyOf(changes);
        errors = List.copyOf(errors);
    }

    /**
     * @param configs the effective settings of the image's cluster
     */
    public static ImportPlan of(
            List<TopicDefinition> wanted, MetadataImage image, EffectiveConfigs configs) {
        var planning = new Planning(image, configs);
        wanted.forEach(planning::add);
        return new ImportPlan(planning.changes, planning.unchangedCount, planning.errors);
    }

    /**
     * @param image the image that this plan was computed from
     */
    public Plan targets(MetadataImage image) {
        List<Map<String, @Nullable Object>> targets = new ArrayList<>();
        for (TopicChange change : changes) {
            TopicImage topic = image.topic(change.wanted().name());
            targets.add(
                    Plan.target(
                            "topic_name",
                            change.wanted().name(),
                            "topic_id",
                            topic == null ? null : topic.id(),
                            "changes",
                            change.differences()));
        }
        return new Plan("import_topics", targets);
    }

    /** One pass over a file. */
    private static final class Planning {
        private final MetadataImage image;
        private final EffectiveConfigs configs;
        private final List<TopicChange> changes = new ArrayList<>();
        private final List<String> errors = new ArrayList<>();

        /** The file's topics by their name in metrics, to detect collisions. */
        private final Map<String, TopicDefinition> seen = new HashMap<>();

        private int unchangedCount;

        Planning(MetadataImage image, EffectiveConfigs configs) {
            this.image = image;
            this.configs = configs;
        }

        void add(TopicDefinition wanted) {
            TopicDefinition normalized = canonical(wanted);
            int before = errors.size();
            TopicImage existing = image.topic(normalized.name());
            checkName(normalized, existing);
            checkSettings(normalized);
            if (existing != null) {
                checkNumbers(normalized, existing);
            }
            if (errors.size() > before) {
                return;
            }
            TopicChange change =
                    existing == null ? creation(normalized) : change(normalized, existing);
            if (change == null) {
                unchangedCount++;
            } else if (isLasting(normalized, change)) {
                changes.add(change);
            }
        }

        /** Reports each change of a setting that the topic's mirror would undo. */
        private boolean isLasting(TopicDefinition topic, TopicChange change) {
            int before = errors.size();
            if (MirrorConfigs.isMirrored(image, topic.name())) {
                for (Difference each : change.differences()) {
                    PlanException rejection = MirroredChanges.ofSetting(topic.name(), each.name());
                    if (rejection != null) {
                        addError(topic, each.name(), String.valueOf(rejection.getMessage()));
                    }
                }
            }
            return errors.size() == before;
        }

        private void addError(TopicDefinition topic, String field, String cause) {
            int line = topic.lines().of(field);
            errors.add(line == 0 ? cause : "line " + line + ": " + cause);
        }

        private void checkName(TopicDefinition topic, @Nullable TopicImage existing) {
            Optional<String> rejection = TopicNames.violation(topic.name());
            if (rejection.isPresent()) {
                addError(topic, "name", rejection.get());
                return;
            }
            boolean isInternal =
                    existing == null
                            ? CoordinatedTopics.contains(topic.name())
                                    || topic.name().equals(CanaryTopic.NAME)
                                    || WebhookTopics.hasPrefix(topic.name())
                            : existing.internal();
            if (isInternal) {
                addError(
                        topic,
                        "name",
                        "%s is an internal topic. Remove it from the file."
                                .formatted(topic.name()));
            }
            TopicDefinition other = seen.put(TopicNames.collisionKey(topic.name()), topic);
            if (other != null) {
                boolean isSame = other.name().equals(topic.name());
                addError(
                        topic,
                        "name",
                        (isSame
                                        ? "Topic %s is already defined on line %d."
                                                + " Remove one of the definitions."
                                        : "Topic %s collides with the topic on line %d,"
                                                + " because metric names do not distinguish '.'"
                                                + " from '_'. Rename one of them.")
                                .formatted(topic.name(), other.lines().of("name")));
            }
        }

        /** Unchanged settings are not validated, because a newer release may have set them. */
        private void checkSettings(TopicDefinition topic) {
            Map<String, String> own = image.configs(ConfigResource.topic(topic.name()));
            Map<String, String> changed = new TreeMap<>(settingsOf(topic));
            changed.entrySet().removeAll(own.entrySet());
            int before = errors.size();
            changed.forEach((name, value) ->
                    TopicConfigs.rejection(Map.of(name, value))
                            .ifPresent(rejection -> addError(topic, name, rejection.message())));
            if (!changed.isEmpty() && errors.size() == before) {
                // Some settings are only invalid in combination.
                TopicConfigs.rejection(settingsOf(topic))
                        .map(Rejection::message)
                        .ifPresent(message -> addError(topic, "settings", message));
            }
        }

        private void checkNumbers(TopicDefinition topic, TopicImage existing) {
            int partitions = existing.partitions().size();
            if (topic.partitions() != null && topic.partitions() < partitions) {
                addError(
                        topic,
                        PARTITIONS,
                        ("Topic %s has %d partitions and cannot be reduced to %d."
                                        + " Partitions can only be added.")
                                .formatted(topic.name(), partitions, topic.partitions()));
            }
            Rejection readOnly = MirrorConfigs.writeRejection(image, topic.name());
            if (readOnly != null && topic.partitions() != null && topic.partitions() > partitions) {
                addError(topic, PARTITIONS, readOnly.message());
            }
            int replicas = TopicDefinition.replicas(existing);
            if (topic.replicas() != null && topic.replicas() != replicas) {
                addError(
                        topic,
                        REPLICAS,
                        ("The replication factor of topic %s is %d, and an import"
                                        + " cannot change it. Specify %d or omit replicas, and reassign"
                                        + " the partitions instead.")
                                .formatted(topic.name(), replicas, replicas));
            }
        }

        private TopicChange creation(TopicDefinition topic) {
            var differences = new ArrayList<Difference>();
            differences.add(new Difference(PARTITIONS, null, text(topic.partitions())));
            differences.add(new Difference(REPLICAS, null, text(topic.replicas())));
            settingsOf(topic)
                    .forEach((name, value) -> differences.add(new Difference(name, null, value)));
            return new TopicChange(topic, true, differences, false);
        }

        private @Nullable TopicChange change(TopicDefinition topic, TopicImage existing) {
            var differences = new ArrayList<Difference>();
            int partitions = existing.partitions().size();
            if (topic.partitions() != null && topic.partitions() > partitions) {
                differences.add(
                        new Difference(PARTITIONS, text(partitions), text(topic.partitions())));
            }
            Map<String, String> own =
                    MirrorConfigs.without(image.configs(ConfigResource.topic(topic.name())));
            Map<String, String> after =
                    new TreeMap<>(topic.settings() == null ? own : topic.settings());
            // Queues and webhooks add themselves to this list, so a file need not know it.
            after.computeIfAbsent(TopicConfigs.RETENTION_GROUPS, own::get);
            var names = new TreeSet<>(own.keySet());
            names.addAll(after.keySet());
            for (String name : names) {
                if (!Objects.equals(own.get(name), after.get(name))) {
                    differences.add(new Difference(name, own.get(name), after.get(name)));
                }
            }
            return differences.isEmpty()
                    ? null
                    : new TopicChange(
                            topic,
                            false,
                            differences,
                            existing.partitions().stream()
                                    .flatMap(partition -> partition.replicas().stream())
                                    .distinct()
                                    .map(configs::onBroker)
                                    .anyMatch(each ->
                                            EffectiveRetention.of(each, topic.name(), own)
                                                    .isMoreThan(
                                                            EffectiveRetention.of(
                                                                    each, topic.name(), after))));
        }
    }

    private static Map<String, String> settingsOf(TopicDefinition topic) {
        return topic.settings() == null ? Map.of() : topic.settings();
    }

    /** Converts the values to the form in which the controllers store them. */
    private static TopicDefinition canonical(TopicDefinition topic) {
        if (topic.settings() == null) {
            return topic;
        }
        Map<String, String> settings = new TreeMap<>();
        topic.settings()
                .forEach((name, value) ->
                        settings.put(name, TopicConfigs.all().canonical(name, value)));
        return new TopicDefinition(
                topic.name(), topic.partitions(), topic.replicas(), settings, topic.lines());
    }

    private static @Nullable String text(@Nullable Integer number) {
        return number == null ? null : number.toString();
    }
}
