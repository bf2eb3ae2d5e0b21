package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.coordinator.transaction.TransactionRequest;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Identified;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests a producer's identity from its coordinator, and retries with a new producer id if the
 * coordinator needs one. That is rare, so no id is allocated in advance.
 */
public final class NewProducerIds {

    private final TransactionShards shards;
    private final Supplier<CompletableFuture<Answer<ProducerIdentity>>> free;

    /**
     * @param free returns a new identity on each call
     */
    public NewProducerIds(
            TransactionShards shards, Supplier<CompletableFuture<Answer<ProducerIdentity>>> free) {
        this.shards = shards;
        this.free = free;
    }

    /** An identity for a producer without a transactional id. */
    CompletableFuture<Answer<ProducerIdentity>> next() {
        return free.get();
    }

    /**
     * @param request creates the request from a new producer id, or from null
     */
    public CompletableFuture<Answer<ProducerIdentity>> ask(
            Function<@Nullable Long, TransactionRequest<Identified>> request) {
        return shards.ask(request.apply(null))
                .thenCompose(answer ->
                        needsNewId(answer)
                                ? free.get().thenCompose(id -> askWith(id, request))
                                : CompletableFuture.completedFuture(
                                        answer.map(NewProducerIds::of)));
    }

    private static boolean needsNewId(Answer<Identified> answer) {
        return answer instanceof Answer.Given<Identified> given && given.value().producer() == null;
    }

    private CompletableFuture<Answer<ProducerIdentity>> askWith(
            Answer<ProducerIdentity> free,
            Function<@Nullable Long, TransactionRequest<Identified>> request) {
        return switch (free) {
            case Answer.Refused<ProducerIdentity> _ -> CompletableFuture.completedFuture(free);
            case Answer.Given<ProducerIdentity> given ->
                    shards.ask(request.apply(given.value().id()))
                            .thenApply(answer -> answer.map(NewProducerIds::of));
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
