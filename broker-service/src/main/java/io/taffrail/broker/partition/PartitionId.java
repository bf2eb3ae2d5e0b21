package io.taffrail.broker.partition;

import io.taffrail.broker.storage.PartitionName;
import io.taffrail.kernel.metadata.RecoveryImage;
import java.util.UUID;

/**
 * Identifies a partition of one incarnation of a topic: a topic recreated under the same name has a
 * new ID.
 */
public record PartitionId(String topic, UUID topicId, int partition) {

    /** The name of its directory. */
    public PartitionName name() {
        return new PartitionName(topic, partition);
    }

    public RecoveryImage.Key key() {
        return new RecoveryImage.Key(topicId, partition);
    }

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
