package io.taffrail.simulation.transaction;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimWorld;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of one process. A request or its response can be delayed or lost, and the call
 * then times out.
 *
 * @param from the address of the process
 */
public record SimCalls(SimWorld world, int from, SimProcess process) {

    private static final long MS = 1_000_000;

    /**
     * @param receiver null if no process runs at that address
     * @param request runs in the receiver, with a callback for the response
     */
    public <T> CompletableFuture<CallResult<T>> call(
            int to,
            @Nullable SimProcess receiver,
            long timeoutMs,
            Consumer<Consumer<CallResult<T>>> request) {
        var response = new CompletableFuture<CallResult<T>>();
        process.after(
                receiver == null ? 1 : timeoutMs * MS,
                () ->
                        response.complete(
                                CallResult.failure(
                                        ErrorCode.NETWORK_EXCEPTION, to + " does not answer")));
        if (receiver != null) {
            world.network()
                    .send(
                            from,
                            to,
                            receiver,
                            () -> request.accept(given -> reply(to, response, given)));
        }
        return response;
    }

    private <T> void reply(int to, CompletableFuture<CallResult<T>> response, CallResult<T> given) {
        world.network().send(to, from, process, () -> response.complete(given));
    }
}
