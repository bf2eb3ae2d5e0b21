package io.taffrail.gateway.stream;

import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;

/**
 * Identifies topics that may have offsets without a record, where a record count cannot be derived
 * from offsets.
 */
final class EmptyOffsets {

    private EmptyOffsets() {}

    /**
     * After the cluster's first transaction, any topic may have markers and aborted records.
     * Compaction removes records.
     */
    static boolean mayBeIn(MetadataImage image, boolean isCompacted) {
        return image.topic(CoordinatedTopics.TRANSACTION_STATE) != null || isCompacted;
    }
}
