package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.apache.kafka.common.protocol.Message;

/**
 * Asks a leader to append a batch with acks=all, under an {@link AppendCondition}. Version 0:
 * topic, partition, the timeout for replication in milliseconds, the condition's fields in order,
 * the batch, and optionally the topic id.
 */
public final class AppendIfRequest extends FieldMessage {

    private static final AppendCondition NONE = new AppendCondition(new byte[0], -1, 0, false);

    private String topic = "";
    private int partition;
    private int timeoutMs;
    private AppendCondition condition = NONE;
    private byte[] batch = {};

    public AppendIfRequest() {
        super(ApiCatalog.APPEND_IF);
    }

    /**
     * @param batch in format version 2; it has one record if the condition is on a key
     */
    public AppendIfRequest(
            String topic, int partition, int timeoutMs, AppendCondition condition, byte[] batch) {
        this();
        this.topic = topic;
        this.partition = partition;
        this.timeoutMs = timeoutMs;
        this.condition = condition;
        this.batch = batch;
    }

    public String topic() {
        return topic;
    }

    public int partition() {
        return partition;
    }

    public int timeoutMs() {
        return timeoutMs;
    }

    public AppendCondition condition() {
        return condition;
    }

    public byte[] batch() {
        return batch;
    }

    @Override
    void write(FieldWriter out) {
        out.text(topic);
        out.number(partition);
        out.number(timeoutMs);
        out.bytes(condition.key());
        out.number(condition.lastOffset());
        out.number(condition.searchedTo());
        out.bool(condition.isRepeated());
        out.bool(condition.isOnWholeLog());
        out.bytes(batch);
        if (condition.topicId() != null) {
            out.uuid(condition.topicId());
        }
    }

    @Override
    void read(FieldReader in) {
        topic = in.text();
        partition = in.integer();
        timeoutMs = in.integer();
        condition =
                new AppendCondition(
                        in.bytes(), in.number(), in.number(), in.bool(), in.bool(), null);
        batch = in.bytes();
        if (in.hasMore()) {
            condition = condition.inTopic(in.uuid());
        }
    }

    @Override
    public Message duplicate() {
        return new AppendIfRequest(topic, partition, timeoutMs, condition, batch);
    }
}
