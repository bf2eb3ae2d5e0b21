package io.taffrail.gateway.dashboard.sample;

import io.taffrail.gateway.dashboard.sample.KeyViews.KeyShare;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.text.Utf8;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Counts records by key. Its size grows with the number of keys, which the caller limits. Not
 * thread-safe.
 */
final class KeyTally {

    /** Longer keys are truncated. */
    static final int KEY_BYTES_MAX = 256;

    private final Map<ByteBuffer, Count> byKey = new HashMap<>();
    private final DataDecoder schemas;
    private int records;
    private int withoutKey;
    private long bytes;
    private long oldestMs = Long.MAX_VALUE;
    private long newestMs = Long.MIN_VALUE;

    /**
     * @param schemas decodes keys that have a schema
     */
    KeyTally(DataDecoder schemas) {
        this.schemas = schemas;
    }

    private static final class Count {
        private int records;
        private long bytes;
        private final SortedSet<Integer> partitions = new TreeSet<>();
    }

    void add(int partition, @Nullable ByteBuffer key, int valueBytes, long timestampMs) {
        add(partition, key, null, valueBytes, timestampMs);
    }

    /**
     * @param key copied, so the caller may reuse its buffer
     * @param record the record, whose headers may name the key's schema
     */
    void add(
            int partition,
            @Nullable ByteBuffer key,
            @Nullable BatchReader record,
            int valueBytes,
            long timestampMs) {
        int recordBytes = valueBytes + (key == null ? 0 : key.remaining());
        records++;
        bytes += recordBytes;
        oldestMs = Math.min(oldestMs, timestampMs);
        newestMs = Math.max(newestMs, timestampMs);
        if (key == null) {
            withoutKey++;
            return;
        }
        ByteBuffer text = Objects.requireNonNull(schemas.text(key, record));
        Count count = byKey.get(text);
        if (count == null) {
            count = new Count();
            byKey.put(copy(text), count);
        }
        count.records++;
        count.bytes += recordBytes;
        count.partitions.add(partition);
    }

    private static ByteBuffer copy(ByteBuffer key) {
        return ByteBuffer.allocate(key.remaining()).put(key.duplicate()).flip();
    }

    int records() {
        return records;
    }

    int withoutKey() {
        return withoutKey;
    }

    int distinctKeys() {
        return byKey.size();
    }

    long bytes() {
        return bytes;
    }

    @Nullable Long oldestMs() {
        return records == 0 ? null : oldestMs;
    }

    @Nullable Long newestMs() {
        return records == 0 ? null : newestMs;
    }

    /** The keys with the most records. Ties are sorted by descending size. */
    List<KeyShare> top(int count) {
        Comparator<Map.Entry<ByteBuffer, Count>> most =
                Comparator.comparingInt(each -> each.getValue().records);
        return byKey.entrySet().stream()
                .sorted(
                        most.thenComparingLong(each -> each.getValue().bytes)
                                .reversed()
                                .thenComparing(Map.Entry.comparingByKey()))
                .limit(count)
                .map(each -> share(each.getKey().array(), each.getValue()))
                .toList();
    }

    private static KeyShare share(byte[] key, Count count) {
        boolean isText = Utf8.isValid(key, 0, key.length);
        boolean isTruncated = key.length > KEY_BYTES_MAX;
        byte[] shown = isTruncated ? Arrays.copyOf(key, shownBytes(key, isText)) : key;
        return new KeyShare(
                isText
                        ? new String(shown, StandardCharsets.UTF_8)
                        : Base64.getEncoder().encodeToString(shown),
                isText ? "text" : "base64",
                isTruncated,
                count.records,
                count.bytes,
                List.copyOf(count.partitions));
    }

    /** Truncates text at a character boundary. */
    private static int shownBytes(byte[] key, boolean isText) {
        int end = KEY_BYTES_MAX;
        while (isText && (key[end] & 0xC0) == 0x80) {
            end--;
        }
        return end;
    }
}
