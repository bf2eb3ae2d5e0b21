package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Requests a broker's {@link BrokerCompaction}. Version 0: nullable text, the topic whose logs to
 * include.
 */
public final class BrokerCompactionRequest extends FieldMessage {

    private @Nullable String topic;

    public BrokerCompactionRequest() {
        super(ApiCatalog.BROKER_COMPACTION);
    }

    public BrokerCompactionRequest(@Nullable String topic) {
        this();
        this.topic = topic;
    }

    public @Nullable String topic() {
        return topic;
    }

    @Override
    void write(FieldWriter out) {
        out.nullableText(topic);
    }

    @Override
    void read(FieldReader in) {
        topic = in.nullableText();
    }

    @Override
    public Message duplicate() {
        return new BrokerCompactionRequest(topic);
    }
}
