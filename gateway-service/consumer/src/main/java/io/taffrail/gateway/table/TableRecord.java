package io.taffrail.gateway.table;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.schema.SchemaHeader;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A record that is the latest of its key in its partition.
 *
 * @param key as it is stored
 * @param keyHeader the header with the key's schema id, or null
 * @param candidate the form of the key with which the record was found
 * @param chunk has the record as its first one
 */
public record TableRecord(
        UUID topicId,
        TopicPartition partition,
        long offset,
        byte[] key,
        byte @Nullable [] keyHeader,
        byte[] candidate,
        long timestampMs,
        FetchedChunk chunk) {

    static final Comparator<TableRecord> BY_TIME =
            Comparator.comparingLong(TableRecord::timestampMs)
                    .thenComparingLong(TableRecord::offset)
                    .thenComparingInt(record -> record.partition().partition());

    /** The headers of a record that replaces this one, whose key needs the same schema id. */
    public List<RecordHeader> headersAfter(List<RecordHeader> requested) {
        return keyHeader == null
                ? requested
                : Stream.concat(
                                requested.stream(),
                                Stream.of(new RecordHeader(SchemaHeader.name(true), keyHeader)))
                        .toList();
    }

    public RecordTag tag() {
        return new RecordTag(topicId, partition.partition(), offset);
    }
}
