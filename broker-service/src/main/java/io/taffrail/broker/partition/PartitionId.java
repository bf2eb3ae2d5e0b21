package io.taffrail.broker.partition;

import io.taffrail.broker.storage.PartitionName;
import io.taffrail.kernel.metadata.RecoveryImage;
import java.util.UUID;

/** A partition of one life of a topic: a topic created again under the same name has another id. */
public record PartitionId(String topic, UUID topicId, int partition) {

    /** The name of its directory. */
    public PartitionName name() {
        return new PartitionName(topic, partition);
    }

    RecoveryImage.Key key() {
        return new RecoveryImage.Key(topicId, partition);
    }

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
