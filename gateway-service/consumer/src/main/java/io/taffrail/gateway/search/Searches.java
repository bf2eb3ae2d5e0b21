package io.taffrail.gateway.search;

import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.memory.MemoryBudget;
import io.taffrail.gateway.schema.KnownSchemas;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The resources that all searches of this gateway share: half of the CPUs, which leaves the rest to
 * producers and consumers, and the memory for reading. Thread-safe.
 */
public final class Searches {

    /** The maximum number of concurrent searches. */
    public static final int COUNT_MAX = 32;

    private static final long IDLE_S = 10;

    private final PartitionReader reader;
    private final KnownSchemas schemas;
    private final MemoryBudget memory;
    private final Semaphore permits = new Semaphore(COUNT_MAX);
    private final ThreadPoolExecutor threads;

    /** The permit of one search, held until it is closed. */
    @FunctionalInterface
    public interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * @param schemas the schemas that the records may use
     * @param memory the budget for fetched data
     */
    public Searches(PartitionReader reader, KnownSchemas schemas, MemoryBudget memory) {
        this.schemas = schemas;
        this.reader = reader;
        this.memory = memory;
        int count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        threads =
                new ThreadPoolExecutor(
                        count,
                        count,
                        IDLE_S,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().daemon().name("search-", 0).factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /** Acquires a permit for a search, or returns null if the limit is reached. */
    public @Nullable Permit tryAcquire() {
        if (!permits.tryAcquire()) {
            return null;
        }
        var isHeld = new AtomicBoolean(true);
        return () -> permits.release(isHeld.getAndSet(false) ? 1 : 0);
    }

    public Search begin(SearchPlan plan) {
        return new Search(plan, reader.of(plan.isolation()), this);
    }

    /** Runs part of a search on the shared threads, and waits for it. */
    <T> T runOnPool(Supplier<T> part) {
        return CompletableFuture.supplyAsync(part, threads).join();
    }

    /** The schemas that the searched records may use. */
    public KnownSchemas schemas() {
        return schemas;
    }

    MemoryBudget memory() {
        return memory;
    }
}
