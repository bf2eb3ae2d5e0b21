package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.CallResult;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A request in progress.
 *
 * @param <Q> the request type
 */
public final class Call<Q extends CoordinatorRequest<?>> {

    private final Q request;
    private final Reply<?> reply;
    private final @Nullable Long sentAfterNs;

    private Call(Q request, Reply<?> reply, @Nullable Long sentAfterNs) {
        this.request = request;
        this.reply = reply;
        this.sentAfterNs = sentAfterNs;
    }

    /**
     * A call whose result completes that future. It may be processed regardless of when it was
     * sent.
     */
    public static <R, Q extends CoordinatorRequest<R>> Call<Q> of(
            Q request, CompletableFuture<CallResult<R>> response) {
        return new Call<>(request, new Reply<>(response), null);
    }

    /**
     * A call that must not be processed after a request that was sent later (see {@link
     * OwnershipPeriod}).
     *
     * @param sentAfterNs the earliest time at which it can have been sent, on the monotonic clock
     */
    public static <R, Q extends CoordinatorRequest<R>> Call<Q> inOrder(
            Q request, CompletableFuture<CallResult<R>> response, long sentAfterNs) {
        return new Call<>(request, new Reply<>(response), sentAfterNs);
    }

    public Q request() {
        return request;
    }

    /**
     * The reply handle of this call.
     *
     * @param typedRequest the request of this call, whose type determines the response type
     */
    @SuppressWarnings("unchecked") // of() ties the type of the reply to that of the request
    public <R> Reply<R> replyTo(CoordinatorRequest<R> typedRequest) {
        if (typedRequest != request) {
            throw new IllegalArgumentException(typedRequest + " is not the request of this call");
        }
        return (Reply<R>) reply;
    }

    /**
     * The same call, narrowed to the type of its request.
     *
     * @param typedRequest the request of this call
     */
    public <P extends CoordinatorRequest<?>> Call<P> narrowedTo(P typedRequest) {
        if (typedRequest != request) {
            throw new IllegalArgumentException(typedRequest + " is not the request of this call");
        }
        return new Call<>(typedRequest, reply, sentAfterNs);
    }

    /** The earliest time at which it can have been sent; null if order does not matter. */
    @Nullable Long sentAfterNs() {
        return sentAfterNs;
    }

    Reply<?> reply() {
        return reply;
    }
}
