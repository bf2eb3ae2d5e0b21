package io.taffrail.broker.api;

import io.taffrail.broker.storage.scheduler.ColdReader;
import io.taffrail.protocol.server.ConnectionHandle;
import io.taffrail.protocol.server.Exchange;

/** A client, which has one turn at the disk for all of its partitions. */
record ConnectedReader(ConnectionHandle connection) implements ColdReader {

    /** In whose turns the request reads that topic. */
    static ColdReader of(Exchange exchange, String topic) {
        return exchange.isFromNode()
                ? new OfTopic(topic)
                : new ConnectedReader(exchange.connection());
    }

    @Override
    public boolean isGone() {
        return !connection.isActive();
    }
}
