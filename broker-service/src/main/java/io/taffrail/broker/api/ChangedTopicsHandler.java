package io.taffrail.broker.api;

import io.taffrail.broker.partition.Traffic;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ChangedTopicsRequest;
import io.taffrail.protocol.wire.ChangedTopicsResponse;

/** Handles ChangedTopics v0, a Taffrail extension that saves gateways measuring quiet topics. */
record ChangedTopicsHandler(Traffic traffic, long startedMs) implements ApiHandler {

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.CHANGED_TOPICS);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ChangedTopicsRequest.class);
        Traffic.Changes changes =
                traffic.changesSince(request.startedMs() == startedMs ? request.version() : 0);
        exchange.respond(new ChangedTopicsResponse(startedMs, changes.version(), changes.topics()));
    }
}
