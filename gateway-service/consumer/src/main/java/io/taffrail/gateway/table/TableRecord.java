package io.taffrail.gateway.table;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.stream.FetchedChunk;
import java.util.Comparator;
import java.util.UUID;

/**
 * A record that is the latest of its key in its partition.
 *
 * @param key as it is stored
 * @param chunk has the record as its first one
 */
public record TableRecord(
        UUID topicId,
        TopicPartition partition,
        long offset,
        byte[] key,
        long timestampMs,
        FetchedChunk chunk) {

    static final Comparator<TableRecord> BY_TIME =
            Comparator.comparingLong(TableRecord::timestampMs)
                    .thenComparingLong(TableRecord::offset)
                    .thenComparingInt(record -> record.partition().partition());

    public RecordTag tag() {
        return new RecordTag(topicId, partition.partition(), offset);
    }
}
