package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.coordinator.group.GroupRequest;
import io.taffrail.gateway.link.Answer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Routes handlers' requests to the group coordinator's partitions. */
public interface Shards {

    /** Submits a request to the group's coordinator partition. Never completes exceptionally. */
    <R> CompletableFuture<Answer<R>> ask(GroupRequest<R> request);

    /**
     * Submits a request that must not be processed after one that was sent later.
     * @param sentAfterNs the earliest time at which it can have been sent, on the monotonic clock
     */
    <R> CompletableFuture<Answer<R>> askInOrder(GroupRequest<R> request, long sentAfterNs);

    /** Submits a request to that coordinator partition, if this gateway owns it. */
    <R> CompletableFuture<Answer<R>> askShard(int shard, GroupRequest<R> request);

    /** Submits a request to every coordinator partition that this gateway owns. */
    <R> CompletableFuture<List<Answer<R>>> askAll(GroupRequest<R> request);
}
