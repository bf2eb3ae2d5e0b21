package io.taffrail.gateway.clusterclient;

import io.taffrail.protocol.wire.KeyedOutcome;
import io.taffrail.protocol.wire.KeyedWrite;
import java.util.concurrent.CompletableFuture;

/** Forwards a write to the gateway that owns its idempotency key. */
@FunctionalInterface
public interface KeyedWrites {

    /**
     * After any error, the same write may be retried here or at another gateway, and is written
     * only once.
     *
     * @param gateway the owner's node id
     * @param timeoutMs how long to wait for the response
     */
    CompletableFuture<CallResult<KeyedOutcome>> send(int gateway, KeyedWrite write, int timeoutMs);
}
