package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Identified;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests a producer's identity from its coordinator, and retries with a new producer id if the
 * coordinator needs one. That is rare, so no id is allocated in advance.
 */
public final class NewProducerIds {

    private final TransactionRequestRouter coordinator;
    private final Supplier<CompletableFuture<CallResult<ProducerIdentity>>> free;

    /**
     * @param free returns a new identity on each call
     */
    public NewProducerIds(
            TransactionRequestRouter coordinator,
            Supplier<CompletableFuture<CallResult<ProducerIdentity>>> free) {
        this.coordinator = coordinator;
        this.free = free;
    }

    /** An identity for a producer without a transactional id. */
    CompletableFuture<CallResult<ProducerIdentity>> next() {
        return free.get();
    }

    /**
     * @param request creates the request from a new producer id, or from null
     */
    public CompletableFuture<CallResult<ProducerIdentity>> submit(
            Function<@Nullable Long, TransactionRequest<Identified>> request) {
        return coordinator
                .submit(request.apply(null))
                .thenCompose(response ->
                        needsNewId(response)
                                ? free.get().thenCompose(id -> submitWith(id, request))
                                : CompletableFuture.completedFuture(
                                        response.map(NewProducerIds::of)));
    }

    private static boolean needsNewId(CallResult<Identified> response) {
        return response instanceof CallResult.Success<Identified> given
                && given.value().producer() == null;
    }

    private CompletableFuture<CallResult<ProducerIdentity>> submitWith(
            CallResult<ProducerIdentity> free,
            Function<@Nullable Long, TransactionRequest<Identified>> request) {
        return switch (free) {
            case CallResult.Failure<ProducerIdentity> _ -> CompletableFuture.completedFuture(free);
            case CallResult.Success<ProducerIdentity> given ->
                    coordinator
                            .submit(request.apply(given.value().id()))
                            .thenApply(response -> response.map(NewProducerIds::of));
        };
    }

    private static ProducerIdentity of(Identified identified) {
        ProducerIdentity producer = identified.producer();
        if (producer == null) {
            throw new IllegalStateException("a coordinator that got a producer id asks for one");
        }
        return producer;
    }
}
