package io.taffrail.gateway.purge;

import io.taffrail.gateway.link.TopicPartition;

/**
 * What a deletion does to one partition.
 *
 * @param startOffset the first offset that is there
 * @param endOffset after the last one
 * @param wanted the first offset that is to stay
 */
public record ShortenedLog(
        TopicPartition partition, long startOffset, long endOffset, long wanted) {

    /** Where the log begins afterwards: what is gone does not come back. */
    public long newStartOffset() {
        return Math.max(startOffset, wanted);
    }

    /** How many offsets go; a log with transactions has fewer records. */
    public long records() {
        return newStartOffset() - startOffset;
    }
}
