package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.apache.kafka.common.protocol.Message;

/** Requests the {@link GroupRebalances} of a gateway's groups. Version 0: no fields. */
public final class GroupRebalancesRequest extends FieldMessage {

    public GroupRebalancesRequest() {
        super(ApiCatalog.GROUP_REBALANCES);
    }

    @Override
    void write(FieldWriter out) {}

    @Override
    void read(FieldReader in) {}

    @Override
    public Message duplicate() {
        return new GroupRebalancesRequest();
    }
}
