package io.taffrail.gateway.stream;

import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;

/** Which topics may have offsets without a record, so that records must be counted to be known. */
final class EmptyOffsets {

    private EmptyOffsets() {}

    /**
     * Transactions leave markers and aborted records in any topic, from the first one in the
     * cluster on. Compaction removes records.
     */
    static boolean mayBeIn(MetadataImage image, boolean isCompacted) {
        return image.topic(CoordinatedTopics.TRANSACTION_STATE) != null || isCompacted;
    }
}
