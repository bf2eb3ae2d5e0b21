package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.idempotency.IdempotentWrites.Written;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.kernel.fault.Rejection;
import java.util.concurrent.CompletableFuture;

/** Writes a WebSocket frame with an idempotency key, without blocking. */
public final class KeyedFrame {

    private final KeyedSender sender;
    private final CallerAccess caller;
    private final RequestKey.Hashes hashes;

    KeyedFrame(KeyedSender sender, CallerAccess caller, RequestKey.Hashes hashes) {
        this.sender = sender;
        this.caller = caller;
        this.hashes = hashes;
    }

    public CompletableFuture<CallResult<Written>> write(AtomicWrite validated) {
        return sender.write(caller, hashes, validated);
    }

    /** For an invalid frame, which earlier schemas or settings may have accepted. */
    public CompletableFuture<CallResult<Written>> replayInvalid(Rejection why) {
        return KeyedSender.mayHaveBeenValid(Problem.of(why))
                ? replayOr(why)
                : CompletableFuture.completedFuture(CallResult.failure(why));
    }

    /** The result of an earlier attempt, or else the rejection. */
    public CompletableFuture<CallResult<Written>> replayOr(Rejection why) {
        return sender.find(caller, hashes)
                .thenApply(result ->
                        result.flatMap(found ->
                                found.map(CallResult::of)
                                        .orElseGet(() -> CallResult.failure(why))));
    }
}
