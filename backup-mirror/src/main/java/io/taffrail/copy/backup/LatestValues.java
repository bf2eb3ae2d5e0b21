package io.taffrail.copy.backup;

import io.taffrail.copy.FetchedBatches;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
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
        FetchedBatches.forEachRecord(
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

    @Override
    public void clear(long startOffset) {
        latest.clear();
    }
}
