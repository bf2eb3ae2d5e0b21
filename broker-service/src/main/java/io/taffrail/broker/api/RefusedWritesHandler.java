package io.taffrail.broker.api;

import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.RefusedWritesResponse;

/**
 * Handles RefusedWrites v0, a Taffrail extension for the dashboard: which writes this broker
 * rejects, and why.
 */
final class RefusedWritesHandler implements ApiHandler {

    private final RecentRefusals refusals;

    RefusedWritesHandler(RecentRefusals refusals) {
        this.refusals = refusals;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ours(ApiCatalog.REFUSED_WRITES);
    }

    @Override
    public void handle(Exchange exchange) {
        exchange.respond(new RefusedWritesResponse(refusals.now()));
    }
}
