package io.taffrail.controller.api;

import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;
import io.taffrail.protocol.wire.ImportMetadataRequest;

/** ImportMetadata 0, a Taffrail API for restores. */
final class ImportMetadataHandler implements ApiHandler {

    private static final long TIMEOUT_MS = 30_000;

    private final Proposer proposer;

    ImportMetadataHandler(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.IMPORT_METADATA);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ImportMetadataRequest.class);
        proposer.propose(
                        new ImportMetadata(request.events()),
                        Proposer.principal(exchange),
                        TIMEOUT_MS)
                .thenAccept(reply -> {
                    ResponseError verdict = ResponseError.of(reply);
                    exchange.respond(new ChangeApiKeyResponse(verdict.code(), verdict.message()));
                });
    }
}
