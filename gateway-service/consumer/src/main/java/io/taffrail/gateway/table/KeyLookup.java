package io.taffrail.gateway.table;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.StoredKeys.StoredKey;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.TablePart;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of looking up a key in a table.
 *
 * @param records the latest record of each partition that has the key, newest first. Producers of
 *     different libraries may send a key to different partitions
 * @param tables the partitions as they were at the lookup
 * @param chunk starts with the {@link #latest} record, if its value was requested
 */
public record KeyLookup(
        List<TableRecord> records,
        Map<TopicPartition, TablePart> tables,
        @Nullable FetchedChunk chunk) {

    /** The newest record, or null when the key has none. */
    public @Nullable TableRecord latest() {
        return records.isEmpty() ? null : records.getFirst();
    }

    /** The same lookup with only the records that have one of these keys. */
    KeyLookup only(List<byte[]> keys) {
        return new KeyLookup(
                records.stream()
                        .filter(each ->
                                keys.stream().anyMatch(key -> Arrays.equals(key, each.candidate())))
                        .toList(),
                tables,
                chunk);
    }

    /** Whether the record was in the log at the lookup, and is not among its results. */
    boolean hasSkipped(StoredKey key) {
        return tables.keySet().stream()
                        .anyMatch(each ->
                                each.partition() == key.partition()
                                        && key.offset() < searchedTo(each))
                && records.stream()
                        .noneMatch(each ->
                                each.partition().partition() == key.partition()
                                        && each.offset() == key.offset());
    }

    /** The offset up to which that partition was searched. */
    public long searchedTo(TopicPartition partition) {
        TablePart table = tables.get(partition);
        return table == null ? 0 : table.endOffset();
    }
}
