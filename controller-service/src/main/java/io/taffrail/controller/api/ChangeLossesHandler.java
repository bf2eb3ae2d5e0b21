package io.taffrail.controller.api;

import io.taffrail.controller.command.ControllerCommand.ChangeLosses;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;
import io.taffrail.protocol.wire.ChangeLossesRequest;

/** ChangeLosses 0, a Taffrail API. Only nodes may send it; they have authorized a dismissal. */
record ChangeLossesHandler(Proposer proposer) implements ApiHandler {
    private static final long TIMEOUT_MS = 10_000;

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.CHANGE_LOSSES);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ChangeLossesRequest.class);
        var _ =
                proposer.propose(
                                new ChangeLosses(request.added(), request.dismissed()),
                                Proposer.principal(exchange),
                                TIMEOUT_MS)
                        .thenAccept(reply -> {
                            ResponseError verdict = ResponseError.of(reply);
                            exchange.respond(
                                    new ChangeApiKeyResponse(verdict.code(), verdict.message()));
                        });
    }
}
