package io.taffrail.gateway.stream;

import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;

/** Which topics may have offsets without a record, so that records must be counted to be known. */
final class EmptyOffsets {

    private EmptyOffsets() {}

    /**
     * Transactions leave markers and aborted records in any topic, from the first one in the
     * cluster on. Compaction removes records.
     */
    static boolean mayBeIn(String topic, MetadataImage image) {
        String policy = image.configs(ConfigResource.topic(topic)).get(TopicConfigs.CLEANUP_POLICY);
        return image.topic(CoordinatedTopics.TRANSACTION_STATE) != null
                || policy != null && policy.contains("compact");
    }
}
