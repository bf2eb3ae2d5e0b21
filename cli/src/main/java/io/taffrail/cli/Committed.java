package io.taffrail.cli;

import io.taffrail.cli.command.Futures;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * A group's committed offsets, without the null entries that the protocol returns for partitions
 * without one.
 */
final class Committed {

    private Committed() {}

    static Map<TopicPartition, OffsetAndMetadata> of(Admin admin, String group) {
        Map<TopicPartition, OffsetAndMetadata> known = new HashMap<>();
        Futures.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .forEach((partition, offset) -> {
                    if (offset != null) {
                        known.put(partition, offset);
                    }
                });
        return known;
    }
}
