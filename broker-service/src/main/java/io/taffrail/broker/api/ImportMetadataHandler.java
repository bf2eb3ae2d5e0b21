package io.taffrail.broker.api;

import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;
import io.taffrail.protocol.wire.ImportMetadataRequest;
import org.apache.kafka.common.protocol.Errors;

/** ImportMetadata 0, a Taffrail API, which the controller decides. */
record ImportMetadataHandler(ControllerLink link) implements ApiHandler {

    private static final long TIMEOUT_MS = 30_000;

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.IMPORT_METADATA);
    }

    @Override
    public void handle(Exchange exchange) {
        link.sendFor(
                        exchange.requester(),
                        exchange.request(ImportMetadataRequest.class),
                        NodeClient.HIGHEST_COMMON,
                        TIMEOUT_MS,
                        ChangeApiKeyResponse.class)
                .exceptionally(_ ->
                        new ChangeApiKeyResponse(
                                Errors.NOT_CONTROLLER.code(), "no controller is responding"))
                .thenAccept(exchange::respond);
    }
}
