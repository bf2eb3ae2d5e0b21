package io.taffrail.broker.api;

import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.RejectedWritesResponse;

/**
 * Handles RejectedWrites v0, a Taffrail extension for the dashboard: which writes this broker
 * rejects, and why.
 */
final class RejectedWritesHandler implements ApiHandler {

    private final RecentRejections rejections;

    RejectedWritesHandler(RecentRejections rejections) {
        this.rejections = rejections;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.REJECTED_WRITES);
    }

    @Override
    public void handle(Exchange exchange) {
        exchange.respond(new RejectedWritesResponse(rejections.current()));
    }
}
