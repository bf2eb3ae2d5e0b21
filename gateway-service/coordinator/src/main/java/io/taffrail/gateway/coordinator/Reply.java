package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.CallResult;
import java.util.concurrent.CompletableFuture;

/**
 * The handle of a request that awaits its response. A state machine keeps it until the response is
 * known, and then passes it to {@link Turn#respond}. Only the runtime can complete it.
 */
public final class Reply<R> {

    private final CompletableFuture<CallResult<R>> response;

    Reply(CompletableFuture<CallResult<R>> response) {
        this.response = response;
    }

    void complete(CallResult<R> result) {
        response.complete(result);
    }

    boolean isDone() {
        return response.isDone();
    }
}
