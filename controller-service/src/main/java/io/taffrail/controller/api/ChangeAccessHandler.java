package io.taffrail.controller.api;

import io.taffrail.controller.command.ControllerCommand.ChangeAccess;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ChangeAccessRequest;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;

/** ChangeAccess 0, a Taffrail API. Only nodes may send it; they have authorized the user. */
final class ChangeAccessHandler implements ApiHandler {

    private static final long TIMEOUT_MS = 30_000;

    private final Proposer proposer;

    ChangeAccessHandler(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.CHANGE_ACCESS);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ChangeAccessRequest.class);
        proposer.propose(
                        new ChangeAccess(request.change()),
                        Proposer.principal(exchange),
                        TIMEOUT_MS)
                .thenAccept(reply -> {
                    ResponseError verdict = ResponseError.of(reply);
                    exchange.respond(new ChangeApiKeyResponse(verdict.code(), verdict.message()));
                });
    }
}
