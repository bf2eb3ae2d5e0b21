package io.taffrail.backup;

import io.taffrail.backup.run.BackupException;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The latest value of each key among the batches of a compacted log. */
final class LatestValues<K, V> implements LogScan.Sink {

    private final Function<ByteBuffer, @Nullable K> keys;
    private final Function<ByteBuffer, V> values;
    private final Map<K, V> latest = new LinkedHashMap<>();

    /**
     * @param keys returns null for a record to ignore
     */
    LatestValues(Function<ByteBuffer, @Nullable K> keys, Function<ByteBuffer, V> values) {
        this.keys = keys;
        this.values = values;
    }

    Map<K, V> latest() {
        return latest;
    }

    @Override
    public void add(ByteBuffer buffer, BatchHeader header) {
        forEachRecord(
                buffer,
                header,
                record -> {
                    ByteBuffer encodedKey = record.key();
                    ByteBuffer value = record.value();
                    K key = encodedKey == null ? null : keys.apply(encodedKey);
                    if (key != null && value == null) {
                        latest.remove(key);
                    } else if (key != null && value != null) {
                        latest.put(key, values.apply(value));
                    }
                });
    }

    static void forEachRecord(ByteBuffer buffer, BatchHeader header, Consumer<BatchReader> action) {
        try (var reader = new BatchReader(Integer.MAX_VALUE, Long.MAX_VALUE)) {
            reader.open(buffer, header.position());
            while (reader.next()) {
                action.accept(reader);
            }
        } catch (CorruptBatchException e) {
            throw new BackupException(
                    "Cannot read the batch at offset %d of an internal topic: %s",
                    header.baseOffset(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void clear(long startOffset) {
        latest.clear();
    }
}
