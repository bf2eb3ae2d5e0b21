package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.GroupRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Routes handlers' requests to the group coordinator's partitions. */
public interface GroupRequestRouter {

    /** Submits a request to the group's coordinator partition. Never completes exceptionally. */
    <R> CompletableFuture<CallResult<R>> route(GroupRequest<R> request);

    /**
     * Submits a request that must not be processed after one that was sent later.
     *
     * @param sentAfterNs the earliest time at which it can have been sent, on the monotonic clock
     */
    <R> CompletableFuture<CallResult<R>> submitInOrder(GroupRequest<R> request, long sentAfterNs);

    /** Submits a request to that coordinator partition, if this gateway owns it. */
    <R> CompletableFuture<CallResult<R>> submitToPartition(
            int coordinatorPartition, GroupRequest<R> request);

    /** Submits a request to every coordinator partition that this gateway owns. */
    <R> CompletableFuture<List<CallResult<R>>> submitToAll(GroupRequest<R> request);
}
