package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The settings that mark a topic as a copy of another cluster's (docs/formats/mirror.md). */
public final class MirrorConfigs {

    /** The source's cluster id, and its topic id if it has one. It stays after a promotion. */
    public static final String SOURCE = "mirror.source";

    /** Can be set only when the topic is created. Deleting it promotes the topic. */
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
                        "Whether the topic is mirrored. It then rejects producers, and retention does not apply. `taffrail mirror promote` deletes this setting, which cannot be undone.");
    }

    public static boolean isMirrored(MetadataImage image, String topic) {
        return isMirrored(image.configs(ConfigResource.topic(topic)));
    }

    public static boolean isMirrored(Map<String, String> overrides) {
        return Boolean.parseBoolean(overrides.getOrDefault(IN_PROGRESS, "").strip());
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

    /** The overrides that describe the topic itself, and that a copy of its definition may have. */
    public static Map<String, String> without(Map<String, String> overrides) {
        var others = new TreeMap<>(overrides);
        others.keySet().removeAll(NAMES);
        return others;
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

    /** Clients do not retry this error code, whereas they wait for a topic that is restored. */
    public static Rejection readOnly(String topic) {
        return new Rejection(
                ErrorCode.POLICY_VIOLATION,
                "topic %s is mirrored and read-only: use the source cluster, or make the topic writable with `taffrail mirror promote`"
                        .formatted(topic));
    }
}
