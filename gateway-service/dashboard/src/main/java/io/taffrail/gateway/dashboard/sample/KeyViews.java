package io.taffrail.gateway.dashboard.sample;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** JSON views of a sample of keys. Offsets are strings. */
public final class KeyViews {

    private KeyViews() {}

    /**
     * @param recordsMax the limit of records to read
     * @param records how many were read
     * @param bytes the size of their keys and values
     * @param withoutKey how many records have no key
     * @param distinctKeys how many different keys there are
     * @param oldestMs the earliest timestamp, in epoch milliseconds; null without a record
     * @param newestMs the latest timestamp; null without a record
     * @param whole whether the sample has all records of the topic
     * @param stopped the limit that ended the sample early: {@code time} or {@code bytes};
     *     otherwise null
     * @param top the keys with the most records, the most frequent first
     */
    public record KeySample(
            String topic,
            int recordsMax,
            int records,
            long bytes,
            int withoutKey,
            int distinctKeys,
            @Nullable Long oldestMs,
            @Nullable Long newestMs,
            boolean whole,
            @Nullable String stopped,
            long tookMs,
            List<KeyShare> top,
            Map<Integer, SampledPartition> partitionsById) {}

    /**
     * @param key as text, or as base64 if it is not UTF-8; truncated after {@value
     *     KeyTally#KEY_BYTES_MAX} bytes
     * @param encoding {@code text} or {@code base64}
     * @param cut whether the key was truncated
     * @param bytes the size of the keys and values
     * @param partitions the partitions with this key; records in different partitions have no order
     */
    public record KeyShare(
            String key,
            String encoding,
            boolean cut,
            int records,
            long bytes,
            List<Integer> partitions) {}

    /**
     * @param startOffset the log start offset; null if unknown, like the other offsets
     * @param endOffset the end of the log, exclusive
     * @param fromOffset the start of the sample
     * @param toOffset the end of the sample, exclusive
     * @param records how many were read from this partition
     * @param problem why reading stopped early, or null
     */
    public record SampledPartition(
            @Nullable String startOffset,
            @Nullable String endOffset,
            @Nullable String fromOffset,
            @Nullable String toOffset,
            int records,
            int withoutKey,
            @Nullable String problem) {}
}
