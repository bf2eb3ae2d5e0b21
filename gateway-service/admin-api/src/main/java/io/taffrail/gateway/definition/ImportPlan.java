package io.taffrail.gateway.definition;

import io.taffrail.gateway.definition.TopicChange.Difference;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicNames;
import io.taffrail.plan.Plan;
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
 * @param unchangedCount the number of topics that already match the file
 * @param objections the errors that prevent the import, each with its line; nothing may be changed
 * unless this is empty
 */
public record ImportPlan(List<TopicChange> changes, int unchangedCount, List<String> objections) {

    public static final String PARTITIONS = "partitions";
    public static final String REPLICAS = "replicas";

    public ImportPlan {
        changes = List.copyOf(changes);
        objections = List.copyOf(objections);
    }

    /**
     * @param configs the effective settings of the image's cluster
     */
    public static ImportPlan of(
            List<TopicDefinition> wanted, MetadataImage image, EffectiveConfigs configs) {
        var planning = new Planning(image, configs);
        wanted.forEach(planning::add);
        return new ImportPlan(planning.changes, planning.unchangedCount, planning.objections);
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
        private final List<String> objections = new ArrayList<>();

        /** The file's topics by their name in metrics, to detect collisions. */
        private final Map<String, TopicDefinition> seen = new HashMap<>();

        private int unchangedCount;

        Planning(MetadataImage image, EffectiveConfigs configs) {
            this.image = image;
            this.configs = configs;
        }

        void add(TopicDefinition wanted) {
            TopicDefinition sound = canonical(wanted);
            int before = objections.size();
            TopicImage present = image.topic(sound.name());
            checkName(sound, present);
            checkSettings(sound);
            if (present != null) {
                checkNumbers(sound, present);
            }
            if (objections.size() > before) {
                return;
            }
            TopicChange change = present == null ? creation(sound) : change(sound, present);
            if (change == null) {
                unchangedCount++;
            } else {
                changes.add(change);
            }
        }

        private void object(TopicDefinition topic, String member, String cause) {
            int line = topic.lines().of(member);
            objections.add(line == 0 ? cause : "line " + line + ": " + cause);
        }

        private void checkName(TopicDefinition topic, @Nullable TopicImage present) {
            Optional<String> objection = TopicNames.objection(topic.name());
            if (objection.isPresent()) {
                object(topic, "name", objection.get());
                return;
            }
            boolean isInternal =
                    present == null
                            ? CoordinatedTopics.contains(topic.name())
                                    || topic.name().equals(CanaryTopic.NAME)
                            : present.internal();
            if (isInternal) {
                object(
                        topic,
                        "name",
                        "%s is an internal topic. Remove it from the file."
                                .formatted(topic.name()));
            }
            TopicDefinition other = seen.put(TopicNames.collisionKey(topic.name()), topic);
            if (other != null) {
                boolean isSame = other.name().equals(topic.name());
                object(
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
            int before = objections.size();
            changed.forEach((name, value) ->
                    TopicConfigs.refusal(Map.of(name, value))
                            .ifPresent(refusal -> object(topic, name, refusal.message())));
            if (!changed.isEmpty() && objections.size() == before) {
                // Some settings are only invalid in combination.
                TopicConfigs.refusal(settingsOf(topic))
                        .map(Rejected::message)
                        .ifPresent(message -> object(topic, "settings", message));
            }
        }

        private void checkNumbers(TopicDefinition topic, TopicImage present) {
            int partitions = present.partitions().size();
            if (topic.partitions() != null && topic.partitions() < partitions) {
                object(
                        topic,
                        PARTITIONS,
                        ("Topic %s has %d partitions and cannot be reduced to %d."
                                        + " Partitions can only be added.")
                                .formatted(topic.name(), partitions, topic.partitions()));
            }
            int replicas = TopicDefinition.replicas(present);
            if (topic.replicas() != null && topic.replicas() != replicas) {
                object(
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

        private @Nullable TopicChange change(TopicDefinition topic, TopicImage present) {
            var differences = new ArrayList<Difference>();
            int partitions = present.partitions().size();
            if (topic.partitions() != null && topic.partitions() > partitions) {
                differences.add(
                        new Difference(PARTITIONS, text(partitions), text(topic.partitions())));
            }
            Map<String, String> own = image.configs(ConfigResource.topic(topic.name()));
            Map<String, String> after = topic.settings() == null ? own : topic.settings();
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
                            present.partitions().stream()
                                    .flatMap(partition -> partition.replicas().stream())
                                    .distinct()
                                    .map(configs::onBroker)
                                    .anyMatch(each ->
                                            Retained.of(each, own)
                                                    .isMoreThan(Retained.of(each, after))));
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
