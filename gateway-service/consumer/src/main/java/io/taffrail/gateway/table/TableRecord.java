package io.taffrail.gateway.table;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.StoredKeys.StoredKey;
import java.util.Comparator;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The latest record of a key in one partition.
 *
 * @param key the stored key
 * @param keyHeader the header with the key's schema id, or null
 * @param candidate the form of the key with which the record was found
 */
public record TableRecord(
        UUID topicId,
        TopicPartition partition,
        long offset,
        byte[] key,
        byte @Nullable [] keyHeader,
        byte[] candidate,
        long timestampMs) {

    static final Comparator<TableRecord> BY_TIME =
            Comparator.comparingLong(TableRecord::timestampMs)
                    .thenComparingLong(TableRecord::offset)
                    .thenComparingInt(record -> record.partition().partition());

    public StoredKey storedKey() {
        return new StoredKey(partition.partition(), offset, key, keyHeader);
    }

    public RecordTag tag() {
        return new RecordTag(topicId, partition.partition(), offset);
    }
}
