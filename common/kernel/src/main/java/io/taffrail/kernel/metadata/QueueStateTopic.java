package io.taffrail.kernel.metadata;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/** The compacted topic in which brokers store the progress of share groups. */
public final class QueueStateTopic {

    public static final String NAME = "__share_group_state";

    private QueueStateTopic() {}

    /** Why the cluster cannot have queues yet, or null. */
    public static @Nullable Rejection unsupported(MetadataImage image) {
        short level = image.featureLevel(RulesLevels.FEATURE);
        return level >= RulesLevels.QUEUES
                ? null
                : new Rejection(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "share groups require %s level %d, but the cluster is at level %d: upgrade all nodes, then run kafka-features upgrade --feature %s=%d"
                                .formatted(
                                        RulesLevels.FEATURE,
                                        RulesLevels.QUEUES,
                                        level,
                                        RulesLevels.FEATURE,
                                        RulesLevels.QUEUES));
    }
}
