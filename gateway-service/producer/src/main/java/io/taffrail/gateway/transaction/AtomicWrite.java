package io.taffrail.gateway.transaction;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.produce.NewRecord;
import java.util.List;
import java.util.Map;

/**
 * What is written as a whole or not at all.
 *
 * @param records each of which names its partition
 * @param nextOffsets by group: the next record to read in each partition
 */
public record AtomicWrite(
        List<TopicRecord> records, Map<String, Map<TopicPartition, Long>> nextOffsets) {

    /** Records of one topic. */
    public static AtomicWrite of(String topic, List<NewRecord> records) {
        return new AtomicWrite(
                records.stream().map(record -> new TopicRecord(topic, record)).toList(), Map.of());
    }

    /** A bound on the memory that it takes while it waits. */
    public long weightBytes() {
        long bytes = 0;
        for (TopicRecord record : records) {
            bytes += record.record().weightBytes();
        }
        return bytes;
    }
}
