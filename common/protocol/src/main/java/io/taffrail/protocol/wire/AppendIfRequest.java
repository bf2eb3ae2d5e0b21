package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;

/**
 * Asks a leader to append a batch with acks=all, under an {@link AppendCondition}. Version 0:
 * topic, partition, the timeout for replication in milliseconds, the condition's fields in order,
 * the batch, and optionally the topic id.
 */
@SuppressWarnings("ArrayRecordComponent")
public record AppendIfRequest(
        String topic, int partition, int timeoutMs, AppendCondition condition, byte[] batch)
        implements FieldMessage {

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

    static AppendIfRequest read(FieldReader in) {
        String topic = in.text();
        int partition = in.integer();
        int timeoutMs = in.integer();
        var condition =
                new AppendCondition(
                        in.bytes(), in.number(), in.number(), in.bool(), in.bool(), null);
        byte[] batch = in.bytes();
        return new AppendIfRequest(
                topic,
                partition,
                timeoutMs,
                in.hasMore() ? condition.inTopic(in.uuid()) : condition,
                batch);
    }
}
