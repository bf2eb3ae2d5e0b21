package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.util.UUID;

/** One group's progress in one partition, which Kafka calls a share-partition. */
public record QueueKey(String group, UUID topicId, int partition) {

    /** A pseudo-partition that records the topic's partition count when the group started. */
    public static final int WHOLE_TOPIC = -1;

    public QueueKey wholeTopic() {
        return new QueueKey(group, topicId, WHOLE_TOPIC);
    }

    /** The partition of the state topic. The formula is part of the stored format. */
    public int statePartition(int count) {
        return Math.floorMod(31 * (31 * group.hashCode() + topicId.hashCode()) + partition, count);
    }

    public void write(FieldWriter out) {
        out.text(group);
        out.uuid(topicId);
        out.number(partition);
    }

    public static QueueKey read(FieldReader in) {
        return new QueueKey(in.text(), in.uuid(), in.integer());
    }
}
