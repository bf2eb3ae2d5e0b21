package io.taffrail.controller.api;

import io.taffrail.controller.command.ControllerCommand.ChangeApiKey;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ChangeApiKeyRequest;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;

/** ChangeApiKey 0, a Taffrail API: creates or revokes a key for HTTP authentication. */
final class ChangeApiKeyHandler implements ApiHandler {

    private static final long TIMEOUT_MS = 30_000;

    private final Proposer proposer;

    ChangeApiKeyHandler(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.CHANGE_API_KEY);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ChangeApiKeyRequest.class);
        proposer.propose(
                        new ChangeApiKey(request.id(), request.key()),
                        Proposer.principal(exchange),
                        TIMEOUT_MS)
                .thenAccept(reply -> {
                    ResponseError verdict = ResponseError.of(reply);
                    exchange.respond(new ChangeApiKeyResponse(verdict.code(), verdict.message()));
                });
    }
}
