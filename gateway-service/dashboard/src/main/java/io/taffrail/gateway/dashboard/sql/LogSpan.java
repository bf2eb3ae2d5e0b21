package io.taffrail.gateway.dashboard.sql;

import io.taffrail.gateway.clusterclient.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * An offset range in each of several partitions.
 *
 * @param starts the first offsets
 * @param ends the end offsets, exclusive
 */
record LogSpan(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {

    static final LogSpan EMPTY = new LogSpan(Map.of(), Map.of());

    long start(TopicPartition partition) {
        return starts.getOrDefault(partition, 0L);
    }

    private long records(TopicPartition partition) {
        return Math.max(0, ends.getOrDefault(partition, 0L) - start(partition));
    }

    /** The total number of offsets. */
    long records() {
        return ends.keySet().stream().mapToLong(this::records).sum();
    }

    /** A span with the same ends and the given starts, which are never before the current ones. */
    LogSpan from(ToLongFunction<TopicPartition> start) {
        Map<TopicPartition, Long> later = new HashMap<>();
        ends.keySet()
                .forEach(each -> later.put(each, Math.max(start(each), start.applyAsLong(each))));
        return new LogSpan(later, ends);
    }

    /** The newest records of each partition. */
    LogSpan newestOfEach(long recordsMax) {
        return from(partition -> ends.getOrDefault(partition, 0L) - recordsMax);
    }

    /**
     * Approximately the given number of newest records. Each partition keeps the same fraction, and
     * at least one record.
     */
    LogSpan newest(long recordsMax) {
        double share = (double) recordsMax / Math.max(1, records());
        return share >= 1
                ? this
                : from(partition ->
                        ends.getOrDefault(partition, 0L)
                                - (long) Math.ceil(share * records(partition)));
    }
}
