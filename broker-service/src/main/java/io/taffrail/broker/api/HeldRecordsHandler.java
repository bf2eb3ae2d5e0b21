package io.taffrail.broker.api;

import io.taffrail.broker.hold.TopicHolds;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.HeldRecordsResponse;

/** Handles HeldRecords v0, a Taffrail extension for the dashboard. */
record HeldRecordsHandler(TopicHolds holds) implements ApiHandler {
    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.HELD_RECORDS);
    }

    @Override
    public void handle(Exchange exchange) {
        exchange.respond(new HeldRecordsResponse(holds.held()));
    }
}
