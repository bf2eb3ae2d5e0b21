package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.apache.kafka.common.protocol.Message;

/** Requests a broker's {@link RejectedWrites} of the last 30 seconds. Version 0: no fields. */
public final class RejectedWritesRequest extends FieldMessage {

    public RejectedWritesRequest() {
        super(ApiCatalog.REJECTED_WRITES);
    }

    @Override
    void write(FieldWriter out) {}

    @Override
    void read(FieldReader in) {}

    @Override
    public Message duplicate() {
        return new RejectedWritesRequest();
    }
}
