package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.protocol.wire.BatchLimit;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Fetches large batches one at a time, for the readers that cannot block to reserve memory.
 * Thread-safe.
 */
final class LargeBatchTurns {

    static final LargeBatchTurns OF_PROCESS = new LargeBatchTurns();

    private static final BatchLimit ORDINARY = BatchLimit.withRoom(0);
    private static final BatchLimit LARGEST = BatchLimit.withRoom(BatchLimit.PROCESS_BYTES_MAX);

    /** Has no value, which would keep a batch in the heap. */
    private CompletableFuture<?> lastTurn = CompletableFuture.allOf();

    <T> CompletableFuture<CallResult<T>> fetch(
            Function<BatchLimit, CompletableFuture<CallResult<T>>> fetch) {
        return fetch.apply(ORDINARY)
                .thenCompose(result ->
                        Read.withheldBytes(result) > 0
                                ? inTurn(() -> fetch.apply(LARGEST))
                                : CompletableFuture.completedFuture(result));
    }

    private <T> CompletableFuture<T> inTurn(Supplier<CompletableFuture<T>> fetch) {
        var turn = new CompletableFuture<Boolean>();
        return enqueue(turn)
                .thenCompose(_ -> fetch.get())
                .whenComplete((_, _) -> turn.complete(true));
    }

    private synchronized CompletableFuture<?> enqueue(CompletableFuture<?> turn) {
        CompletableFuture<?> previous = lastTurn;
        lastTurn = turn;
        return previous;
    }
}
