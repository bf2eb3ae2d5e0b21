package io.taffrail.broker.tier;

import io.taffrail.kernel.memory.SharedPool;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Limits how many asynchronous jobs run at once; the others wait in order. Thread-safe. */
public final class Permits {
    private final SharedPool free;
    private final Executor executor;

    /**
     * @param executor starts a job that had to wait
     */
    Permits(int count, Executor executor) {
        this.free = new SharedPool(count);
        this.executor = executor;
    }

    public <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> job) {
        var granted = new CompletableFuture<Void>();
        if (free.reserve(1, () -> executor.execute(() -> granted.complete(null)))) {
            granted.complete(null);
        }
        return granted.thenCompose(_ -> job.get()).whenComplete((_, _) -> free.release(1));
    }
}
