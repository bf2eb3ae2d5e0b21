package io.taffrail.controller.api;

import io.taffrail.controller.command.ControllerCommand.ChangeTiers;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ChangeTiersRequest;
import io.taffrail.protocol.wire.ChangeTiersResponse;

/** ChangeTiers 0, a Taffrail API: commits uploads to object storage, and start offsets. */
final class ChangeTiersHandler implements ApiHandler {
    private static final long TIMEOUT_MS = 10_000;

    private final Proposer proposer;

    ChangeTiersHandler(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.CHANGE_TIERS);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ChangeTiersRequest.class);
        var _ =
                proposer.propose(
                                new ChangeTiers(request.nodeId(), request.changes()),
                                "Node:" + request.nodeId(),
                                TIMEOUT_MS)
                        .thenAccept(reply ->
                                exchange.respond(
                                        new ChangeTiersResponse(ResponseError.of(reply).code())));
    }
}
