package io.taffrail.plan;

import java.util.Set;

/** The topics that hold a cluster's own state. The cluster rejects deleting or purging them. */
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

    private ProtectedTopics() {}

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
