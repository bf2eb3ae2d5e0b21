package io.taffrail.plan;

import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The topics that the cluster does not delete or purge: its own state, and those with a setting.
 */
public final class ProtectedTopics {

    /** The registry's topic. A cluster without it has no schemas. */
    public static final String SCHEMAS = "_schemas";

    public static final Set<String> NAMES =
            Set.of(
                    "__consumer_offsets",
                    "__transaction_state",
                    "__idempotency_keys",
                    "__share_group_state",
                    "__mirror_status",
                    SCHEMAS);

    private static final String PROTECTION = "deletion.protection.enable";

    private ProtectedTopics() {}

    /** The topic that holds the pending records of another, and is deleted with it. */
    public static String scheduleOf(String topic) {
        return "__scheduled." + topic;
    }

    /**
     * @throws PlanException if the topic's settings protect it against deletion
     */
    public static void requireUnprotected(String topic, Map<String, String> settings) {
        Predicate<String> isSet =
                name -> Boolean.parseBoolean(settings.getOrDefault(name, "").strip());
        if (isSet.test(PROTECTION)
                && !isSet.test(MirroredChanges.IN_PROGRESS)
                && !isSet.test("restore.in.progress")) {
            throw PlanException.invalid(
                    "Topic %s is protected against deletion. First run `taffrail topic alter %s -c %s=false`.",
                    topic, topic, PROTECTION);
        }
    }

    /**
     * @throws PlanException if the topic is one of them
     */
    public static void requireOther(String topic) {
        if (NAMES.contains(topic)) {
            throw PlanException.invalid(
                    "Internal topic %s holds the cluster's state and cannot be deleted or purged. Delete groups or subjects instead.",
                    topic);
        }
    }
}
