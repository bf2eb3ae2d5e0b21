package io.taffrail.broker.partition;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares one execution of a task among all callers that request it while it runs. Otherwise a slow
 * loop would accumulate one task per request. Thread-safe.
 */
public final class CoalescedWork<T> {

    private final AtomicReference<@Nullable CompletableFuture<T>> inProgress =
            new AtomicReference<>();

    /**
     * @param begin starts the work; called only if none is in progress
     */
    public CompletableFuture<T> join(Supplier<CompletableFuture<T>> begin) {
        var mine = new CompletableFuture<T>();
        CompletableFuture<T> present = inProgress.compareAndExchange(null, mine);
        if (present != null) {
            return present;
        }
        begin.get()
                .whenComplete((result, failure) -> {
                    // Clear first, so that a request triggered by the result starts new work.
                    inProgress.set(null);
                    if (failure == null) {
                        mine.complete(result);
                    } else {
                        mine.completeExceptionally(failure);
                    }
                });
        return mine;
    }
}
