package io.taffrail.plan;

import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a mirror would undo. The HTTP API and the command line reject them. The Kafka
 * API cannot, because the mirror makes the same requests.
 */
public final class MirroredChanges {

    public static final String IN_PROGRESS = "mirror.in.progress";

    /** A group that has had members here may not exist in the source, so it can be reset. */
    public static final String MOVED_BACK =
            "the mirror can move the group again if the source has it too";

    private static final String REMEDY =
            "in the source cluster, or after `taffrail mirror promote`.";

    private static final Pattern OF_CLUSTER =
            Pattern.compile("(mirror|restore)\\..*|.*\\.throttled\\.replicas");

    /** The mirror overwrites these only if the source has them. */
    private static final Pattern OPTIONAL =
            Pattern.compile("(remote|local)\\..*|min\\.insync\\.replicas");

    private MirroredChanges() {}

    public static boolean isMirrored(Map<String, String> topicSettings) {
        return Boolean.parseBoolean(topicSettings.get(IN_PROGRESS));
    }

    /** For a setting of a mirrored topic; null if this cluster can have its own value. */
    public static @Nullable PlanException ofSetting(String topic, String name) {
        return OF_CLUSTER.matcher(name).matches() || OPTIONAL.matcher(name).matches()
                ? null
                : PlanException.invalid(
                        "Topic %s is mirrored, and the mirror would undo a change of %s. Change it %s",
                        topic, name, REMEDY);
    }

    /** For a setting that {@link #ofSetting} accepts; null if the change certainly lasts. */
    public static @Nullable Effect warning(String topic, String name) {
        return OPTIONAL.matcher(name).matches()
                ? Effect.note(
                        "Topic %s is mirrored. If the source sets %s, the mirror can restore that value."
                                .formatted(topic, name))
                : null;
    }

    /**
     * For an offset in a mirrored topic, of a group that has had no members in this cluster. Only
     * the operator knows whether the source has the group.
     *
     * @param override the caller's option that skips this check
     */
    public static PlanException ofOffsets(String group, String topic, String override) {
        return PlanException.invalid(
                "Group %s is mirrored, and the mirror would restore its offsets in topic %s. Change them %s If the mirror does not copy this group, add %s.",
                group, topic, REMEDY, override);
    }

    /** For the settings of a copied queue, or the definition of a copied webhook. */
    public static String ofQueue(String group) {
        return "Group %s is mirrored, and the mirror would undo this change. Make it %s"
                .formatted(group, REMEDY);
    }

    /** A deletion is accepted, because the mirror may no longer copy its subject. */
    public static Effect ofDeletion(String name) {
        return Effect.note(
                "%s is mirrored. While the source has it, the mirror copies it again."
                        .formatted(name));
    }
}
