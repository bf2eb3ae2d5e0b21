package io.taffrail.gateway.coordinator.group.offsets;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import org.jspecify.annotations.Nullable;

/**
 * A group's offset in one partition, as it will be if a transaction commits.
 *
 * @param value null when the transaction has ended
 */
public record PendingOffsetChanged(
        String groupId, long producerId, TopicPartition partition, @Nullable PendingOffset value)
        implements GroupEntry {}
