package io.taffrail.gateway.idempotency.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.idempotency.IdempotencyPartitions;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.KeyedOutcome;
import io.taffrail.protocol.wire.KeyedWriteRequest;
import io.taffrail.protocol.wire.KeyedWriteResponse;

/**
 * Handles KeyedWrite v0, a Taffrail extension that writes records exactly once at the gateway that
 * owns their idempotency key.
 */
public final class KeyedWriteHandler implements ApiHandler {

    private final IdempotencyPartitions partitions;

    public KeyedWriteHandler(IdempotencyPartitions partitions) {
        this.partitions = partitions;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.KEYED_WRITE);
    }

    @Override
    public void handle(Exchange exchange) {
        partitions
                .submit(exchange.request(KeyedWriteRequest.class).write())
                .thenAccept(response ->
                        exchange.respond(
                                switch (response) {
                                    case CallResult.Success<KeyedOutcome>(KeyedOutcome outcome) ->
                                            KeyedWriteResponse.of(outcome);
                                    case CallResult.Failure<KeyedOutcome>(Rejection why) ->
                                            KeyedWriteResponse.error(
                                                    ErrorTable.code(why.reason()), why.message());
                                }));
    }
}
