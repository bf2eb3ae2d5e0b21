package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.apache.kafka.common.protocol.Message;

/**
 * Requests a {@link PartitionStatus} from a leader. Version 0: text, the topic; number, the
 * partition.
 */
public final class PartitionStatusRequest extends FieldMessage {

    private String topic = "";
    private int partition;

    public PartitionStatusRequest() {
        super(ApiCatalog.PARTITION_STATUS);
    }

    public PartitionStatusRequest(String topic, int partition) {
        this();
        this.topic = topic;
        this.partition = partition;
    }

    public String topic() {
        return topic;
    }

    public int partition() {
        return partition;
    }

    @Override
    void write(FieldWriter out) {
        out.text(topic);
        out.number(partition);
    }

    @Override
    void read(FieldReader in) {
        topic = in.text();
        partition = in.integer();
    }

    @Override
    public Message duplicate() {
        return new PartitionStatusRequest(topic, partition);
    }
}
