package io.taffrail.cli;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds where the last records of partitions begin when some offsets have none, such as the ends of
 * transactions. It reads the end of each log, and more of it until it has counted enough.
 *
 * @param starts where the logs begin
 * @param ends where they end for this consumer
 */
record LastRecords(
        Consumer<?, ?> consumer, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {

    /** For more records than that offsets are counted: it would read too much. */
    static final int COUNT_MAX = 10_000;

    /** How many offsets of a log are looked through when hardly any has a record. */
    private static final long OFFSETS_MAX = 1_000_000;

    /** How much more of a log is read each time. */
    private static final int WIDER = 8;

    private static final Duration POLL = Duration.ofMillis(500);

    /** The offset in each partition with which so many of its last records begin. */
    Map<TopicPartition, Long> find(int count) {
        Map<TopicPartition, Long> found = new HashMap<>();
        Set<TopicPartition> sought = new HashSet<>(ends.keySet());
        for (long span = count; !sought.isEmpty(); span *= WIDER) {
            Map<TopicPartition, Deque<Long>> read = read(sought, span, count);
            for (TopicPartition partition : sought) {
                Deque<Long> offsets = read.getOrDefault(partition, new ArrayDeque<>());
                long from = from(partition, span);
                if (offsets.size() == count) {
                    found.put(partition, offsets.getFirst());
                } else if (from == start(partition) || span >= OFFSETS_MAX) {
                    found.put(partition, from);
                }
            }
            sought.removeAll(found.keySet());
            consumer.pause(found.keySet());
        }
        consumer.resume(ends.keySet());
        return found;
    }

    private long start(TopicPartition partition) {
        return starts.getOrDefault(partition, 0L);
    }

    private long end(TopicPartition partition) {
        return ends.getOrDefault(partition, 0L);
    }

    private long from(TopicPartition partition, long span) {
        return Math.max(start(partition), end(partition) - span);
    }

    /** The offsets of the last records, at most so many, among the last offsets. */
    private Map<TopicPartition, Deque<Long>> read(
            Set<TopicPartition> partitions, long span, int count) {
        Map<TopicPartition, Deque<Long>> read = new HashMap<>();
        partitions.forEach(partition -> consumer.seek(partition, from(partition, span)));
        var stall = new Stall();
        while (partitions.stream().anyMatch(each -> consumer.position(each) < end(each))) {
            stall.check(consumer, partitions);
            for (ConsumerRecord<?, ?> record : consumer.poll(POLL)) {
                var partition = new TopicPartition(record.topic(), record.partition());
                if (record.offset() < end(partition)) {
                    Deque<Long> offsets = read.computeIfAbsent(partition, _ -> new ArrayDeque<>());
                    if (offsets.size() == count) {
                        offsets.removeFirst();
                    }
                    offsets.addLast(record.offset());
                }
            }
        }
        return read;
    }
}
