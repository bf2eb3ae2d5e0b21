package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.protocol.wire.BrokerStats.Jvm;
import io.taffrail.protocol.wire.BrokerStats.Log;
import io.taffrail.protocol.wire.BrokerStats.Requests;
import java.util.List;
import org.apache.kafka.common.protocol.Message;

/** {@link BrokerStats} on the wire. Version 0: their fields in order. */
public final class BrokerStatsResponse extends FieldMessage {

    private BrokerStats stats = new BrokerStats(new Jvm(0, 0, 0, 0, 0, 0), List.of(), List.of());

    public BrokerStatsResponse() {
        super(ApiCatalog.BROKER_STATS);
    }

    public BrokerStatsResponse(BrokerStats stats) {
        this();
        this.stats = stats;
    }

    public BrokerStats stats() {
        return stats;
    }

    @Override
    void write(FieldWriter out) {
        Jvm jvm = stats.jvm();
        out.number(jvm.uptimeMs());
        out.number(jvm.heapUsedBytes());
        out.number(jvm.heapMaxBytes());
        out.number(jvm.gcMs());
        out.number(jvm.cpuMs());
        out.number(jvm.threads());
        out.list(
                stats.requests(),
                requests -> {
                    out.text(requests.api());
                    out.number(requests.count());
                    out.number(requests.totalUs());
                    out.number(requests.recentMaxUs());
                });
        out.list(
                stats.logs(),
                log -> {
                    out.text(log.topic());
                    out.number(log.partition());
                    out.number(log.sizeBytes());
                });
    }

    @Override
    void read(FieldReader in) {
        stats =
                new BrokerStats(
                        new Jvm(
                                in.number(),
                                in.number(),
                                in.number(),
                                in.number(),
                                in.number(),
                                in.integer()),
                        in.list(() ->
                                new Requests(in.text(), in.number(), in.number(), in.number())),
                        in.list(() -> new Log(in.text(), in.integer(), in.number())));
    }

    @Override
    public Message duplicate() {
        return new BrokerStatsResponse(stats);
    }
}
