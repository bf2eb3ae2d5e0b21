package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.apache.kafka.common.protocol.Message;

/** Requests {@link BrokerStats}. Version 0: a flag, whether to include the logs. */
public final class BrokerStatsRequest extends FieldMessage {

    private boolean includesLogs;

    public BrokerStatsRequest() {
        super(ApiCatalog.BROKER_STATS);
    }

    public BrokerStatsRequest(boolean includesLogs) {
        this();
        this.includesLogs = includesLogs;
    }

    public boolean includesLogs() {
        return includesLogs;
    }

    @Override
    void write(FieldWriter out) {
        out.bool(includesLogs);
    }

    @Override
    void read(FieldReader in) {
        includesLogs = in.bool();
    }

    @Override
    public Message duplicate() {
        return new BrokerStatsRequest(includesLogs);
    }
}
