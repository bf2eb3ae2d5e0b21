package io.taffrail.kernel.config;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import org.jspecify.annotations.Nullable;

/** Decides from which topics keys can be erased. */
public final class ErasableTopics {

    private ErasableTopics() {}

    /** Why no key can be erased from the topic, or null. */
    public static @Nullable Rejection rejection(MetadataImage image, TopicImage topic) {
        if (StateTopics.contains(topic.name())) {
            return new Rejection(
                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                    "internal topic %s holds the cluster's state, so keys cannot be erased from it: see docs/reference/internal-topics.md for how to remove its entries"
                            .formatted(topic.name()));
        }
        return TierConfigs.isTiered(image, topic.name())
                ? new Rejection(
                        ErrorCode.POLICY_VIOLATION,
                        "topic %s is tiered, and uploaded objects cannot be rewritten: wait until retention has deleted the records, or copy the other keys to a new topic and delete this one"
                                .formatted(topic.name()))
                : null;
    }
}
