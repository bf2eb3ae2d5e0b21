package io.taffrail.gateway.table;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.stream.FetchedChunk;
import java.util.Comparator;

/**
 * A record that is the latest of its key in its partition.
 *
 * @param key as it is stored
 * @param chunk has the record as its first one
 */
public record TableRecord(
        TopicPartition partition, long offset, byte[] key, long timestampMs, FetchedChunk chunk) {

    static final Comparator<TableRecord> BY_TIME =
            Comparator.comparingLong(TableRecord::timestampMs)
                    .thenComparingLong(TableRecord::offset);

    /** Names this very record, in a form for the header {@code ETag}. */
    public String tag() {
        return tag(partition.partition(), offset);
    }

    public static String tag(int partition, long offset) {
        return "\"" + partition + "-" + offset + "\"";
    }
}
