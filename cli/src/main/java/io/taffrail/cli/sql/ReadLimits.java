package io.taffrail.cli.sql;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * The range of a topic to read.
 *
 * @param recordsMax the maximum number of newest records, or 0 for all
 */
public record ReadLimits(Position from, Position to, long recordsMax) {

    /** A position in a topic, such as its end. */
    @FunctionalInterface
    public interface Position {
        Map<TopicPartition, Long> find(Consumer<?, ?> consumer, Set<TopicPartition> partitions);
    }
}
