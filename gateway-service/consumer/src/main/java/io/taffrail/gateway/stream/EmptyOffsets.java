package io.taffrail.gateway.stream;

import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;

/**
 * Identifies topics that may have offsets without a record, where a record count cannot be derived
 * from offsets.
 */
final class EmptyOffsets {

    private EmptyOffsets() {}

    /**
     * After the cluster's first transaction, any topic may have markers and aborted records.
     * Compaction and erasures remove records.
     */
    static boolean mayBeIn(MetadataImage image, String topic, boolean isCompacted) {
        return image.topic(CoordinatedTopics.TRANSACTION_STATE) != null
                || isCompacted
                || (image.topic(topic) instanceof TopicImage found
                        && (image.erasures().hiddenSequence(found.id()) > 0
                                || !image.erasures().of(found.id()).isEmpty()));
    }
}
