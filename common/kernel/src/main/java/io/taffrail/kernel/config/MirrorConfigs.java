package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;

import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The settings that mark a topic as a copy of another cluster's (docs/formats/mirror.md). */
public final class MirrorConfigs {

    /**
     * The source's cluster id, and its topic id if it has one. It stays after a promotion. Among
     * the settings of a group, it marks the queue or webhook as a copy.
     */
    public static final String SOURCE = "mirror.source";

    /** Can be set only when the topic is created. Only {@link #promotionOf} removes it. */
    public static final String IN_PROGRESS = "mirror.in.progress";

    public static final Set<String> NAMES = Set.of(SOURCE, IN_PROGRESS);

    public static final String NEED_SUPER_USER =
            "only a super user can change mirror.source and mirror.in.progress: leave them out, or use `taffrail mirror` as a super user";

    private MirrorConfigs() {}

    static void addToTopic(ConfigCatalogue.Builder catalogue) {
        catalogue
                .with(
                        SOURCE,
                        ConfigType.STRING,
                        "",
                        any(),
                        "The cluster and topic from which the topic is or was mirrored. Managed by `taffrail mirror`.")
                .with(
                        IN_PROGRESS,
                        ConfigType.BOOLEAN,
                        false,
                        any(),
                        "Whether the topic is mirrored. It then rejects producers, and retention does not apply. Only `taffrail mirror promote` changes this setting, which cannot be undone.");
    }

    public static boolean isMirrored(MetadataImage image, String topic) {
        return isMirrored(image.configs(ConfigResource.topic(topic)));
    }

    public static boolean isMirrored(Map<String, String> overrides) {
        return Boolean.parseBoolean(overrides.getOrDefault(IN_PROGRESS, "").strip());
    }

    /** Whether a mirror or a restore writes a topic with these overrides. */
    public static boolean isCopying(Map<String, String> overrides) {
        return isMirrored(overrides) || overrides.containsKey(BackupConfigs.IN_PROGRESS);
    }

    /**
     * @param changes new values by name; null deletes a setting, except {@link #SOURCE}
     */
    public static boolean areChangedBy(
            MetadataImage image, String topic, Map<String, @Nullable String> changes) {
        Map<String, String> own = image.configs(ConfigResource.topic(topic));
        return NAMES.stream()
                .filter(changes::containsKey)
                .filter(name -> !name.equals(SOURCE) || changes.get(name) != null)
                .anyMatch(name -> !Objects.equals(changes.get(name), own.get(name)));
    }

    /**
     * The value of {@link #IN_PROGRESS} that promotes this topic. No tool sends it by accident, as
     * it can a deletion or the default.
     */
    public static String promotionOf(TopicImage topic) {
        return "promote:" + topic.id();
    }

    /** Whether the override is a mirror's state, which is not described as the topic's own. */
    public static boolean isState(Map<String, String> overrides, String name) {
        return NAMES.contains(name)
                || name.equals(BackupConfigs.FORMER_TOPIC_IDS)
                || (name.equals(BackupConfigs.ORIGINAL_TOPIC_ID) && overrides.containsKey(SOURCE));
    }

    /** The overrides that describe the topic itself, and that a copy of its definition may have. */
    public static Map<String, String> without(Map<String, String> overrides) {
        var others = new TreeMap<>(overrides);
        others.keySet().removeIf(name -> isState(overrides, name));
        return others;
    }

    /** Whether the webhook is a copy that starts when its topic is promoted. */
    public static boolean awaitsPromotion(MetadataImage image, Webhook.Id webhook) {
        return isCopiedQueue(image, webhook.topic(), webhook.group());
    }

    /** Whether that is the topic's id, or one that it had before it was mirrored or restored. */
    public static boolean isOrWas(MetadataImage image, TopicImage topic, UUID id) {
        return topic.id().equals(id)
                || formerIds(image.configs(ConfigResource.topic(topic.name())))
                        .contains(id.toString());
    }

    /** The ids that a topic with these settings had before it was mirrored or restored. */
    public static SortedSet<String> formerIds(Map<String, String> settings) {
        var ids =
                new TreeSet<>(
                        RetentionHold.parse(
                                settings.getOrDefault(BackupConfigs.FORMER_TOPIC_IDS, "")));
        String source = settings.getOrDefault(SOURCE, "");
        ids.add(source.contains("/") ? source.substring(source.lastIndexOf('/') + 1) : "");
        ids.add(settings.getOrDefault(BackupConfigs.ORIGINAL_TOPIC_ID, ""));
        ids.remove("");
        return ids;
    }

    /** Why only the mirror can change the topic's records or partitions; null if not mirrored. */
    public static @Nullable Rejection writeRejection(MetadataImage image, String topic) {
        return isMirrored(image, topic) ? readOnly(topic) : null;
    }

    /** Whether a mirror maintains the settings and the progress of the group's queue. */
    public static boolean isCopiedQueue(MetadataImage image, String topic, String group) {
        return isMirrored(image, topic)
                && image.configs(ConfigResource.group(group)).containsKey(SOURCE);
    }

    /** Why a worker gets no jobs from a queue that {@link #isCopiedQueue is a copy}. */
    public static Rejection copiedQueue(String group) {
        return new Rejection(
                ErrorCode.POLICY_VIOLATION,
                "queue %s is mirrored, and delivers no jobs until `taffrail mirror promote`: use the source cluster or another queue, or run the mirror with --exclude-groups %s"
                        .formatted(group, group));
    }

    /** Clients do not retry this error code, whereas they wait for a topic that is restored. */
    public static Rejection readOnly(String topic) {
        return new Rejection(
                ErrorCode.POLICY_VIOLATION,
                "topic %s is mirrored and read-only: use the source cluster, or make the topic writable with `taffrail mirror promote`"
                        .formatted(topic));
    }
}
