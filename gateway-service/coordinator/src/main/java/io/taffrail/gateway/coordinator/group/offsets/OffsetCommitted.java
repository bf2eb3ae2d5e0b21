package io.taffrail.gateway.coordinator.group.offsets;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.CommittedOffset;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import org.jspecify.annotations.Nullable;

/**
 * A group's offset in one partition.
 *
 * @param value null if it is deleted
 */
public record OffsetCommitted(
        String groupId, TopicPartition partition, @Nullable CommittedOffset value)
        implements GroupEntry {}
