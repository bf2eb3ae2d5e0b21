package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.stream.EncodedRecords;

/**
 * Consecutive encoded records of one partition. It covers the offsets from {@code fromOffset} to
 * {@code nextOffset}, exclusive; some may have no record.
 */
record PullPiece(
        TopicPartition partition,
        long fromOffset,
        long nextOffset,
        EncodedRecords records,
        int from,
        int to) {

    int sizeBytes() {
        return records.length(from, to);
    }

    boolean isEmpty() {
        return from == to;
    }
}
