package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Routes handlers' requests to the transaction coordinator's partitions. */
public interface TransactionRequestRouter {

    /**
     * Submits a request to the transactional id's coordinator partition. Never completes
     * exceptionally.
     */
    <R> CompletableFuture<CallResult<R>> submit(TransactionRequest<R> request);

    /** Submits a request to every coordinator partition that this gateway owns. */
    <R> CompletableFuture<List<CallResult<R>>> submitToAll(TransactionRequest<R> request);
}
