package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Sends a request to the active controller, and returns its response or an error. */
final class ControllerCalls {

    static final int TIMEOUT_MS = 15_000;

    private final NodeRequests requests;

    ControllerCalls(NodeRequests requests) {
        this.requests = requests;
    }

    long nodeEpoch() {
        return requests.link().nodeEpoch();
    }

    <R extends ApiMessage, T> CompletableFuture<CallResult<T>> send(
            ApiMessage request, Class<R> responseType, Function<R, CallResult<T>> read) {
        return requests.sendToController(request, TIMEOUT_MS, responseType)
                .handle((response, failure) ->
                        response == null
                                ? CallErrors.unreachable(failure, "the controller")
                                : read.apply(response));
    }

    /**
     * @param what names the affected resource, for an error without a message
     */
    static CallResult<Done> done(short code, @Nullable String message, String what) {
        return CallErrors.isError(code)
                ? CallErrors.of(code, message, what)
                : CallResult.of(Done.DONE);
    }
}
