package io.taffrail.broker.api;

import io.taffrail.broker.expiry.ExpiryLedger;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ExpiredOffsetsRequest;

/** Handles ExpiredOffsets v0, a Taffrail extension from which gateways report lost records. */
record ExpiredOffsetsHandler(ExpiryLedger ledger) implements ApiHandler {
    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.EXPIRED_OFFSETS);
    }

    @Override
    public void handle(Exchange exchange) {
        exchange.respond(ledger.after(exchange.request(ExpiredOffsetsRequest.class)));
    }
}
