package io.taffrail.controller.api;

import io.taffrail.controller.command.ControllerCommand.ChangeErasures;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;
import io.taffrail.protocol.wire.ChangeErasuresRequest;

/** ChangeErasures 0, a Taffrail API. Only nodes may send it; they have authorized the user. */
record ChangeErasuresHandler(Proposer proposer) implements ApiHandler {
    private static final long TIMEOUT_MS = 10_000;

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.CHANGE_ERASURES);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ChangeErasuresRequest.class);
        var _ =
                proposer.propose(
                                new ChangeErasures(request.started(), request.reports()),
                                Proposer.principal(exchange),
                                TIMEOUT_MS)
                        .thenAccept(reply -> {
                            ResponseError verdict = ResponseError.of(reply);
                            exchange.respond(
                                    new ChangeApiKeyResponse(verdict.code(), verdict.message()));
                        });
    }
}
