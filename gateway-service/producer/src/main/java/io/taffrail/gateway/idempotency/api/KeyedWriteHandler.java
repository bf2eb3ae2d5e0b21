package io.taffrail.gateway.idempotency.api;

import io.taffrail.gateway.idempotency.KeyShards;
import io.taffrail.gateway.link.Answer;
import io.taffrail.kernel.fault.Rejected;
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

    private final KeyShards shards;

    public KeyedWriteHandler(KeyShards shards) {
        this.shards = shards;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ours(ApiCatalog.KEYED_WRITE);
    }

    @Override
    public void handle(Exchange exchange) {
        shards.submit(exchange.request(KeyedWriteRequest.class).write())
                .thenAccept(answer ->
                        exchange.respond(
                                switch (answer) {
                                    case Answer.Given<KeyedOutcome>(KeyedOutcome outcome) ->
                                            KeyedWriteResponse.of(outcome);
                                    case Answer.Refused<KeyedOutcome>(Rejected why) ->
                                            KeyedWriteResponse.error(
                                                    ErrorTable.code(why.reason()), why.message());
                                }));
    }
}
