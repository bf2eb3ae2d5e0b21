package io.taffrail.gateway.memory;

import io.taffrail.kernel.memory.MemoryPool;
import java.util.concurrent.CountDownLatch;

/** A request's memory reservation, held until it is closed. Owned by the request's thread. */
public final class ReservedMemory implements AutoCloseable {

    private final MemoryBudget budget;
    private final MemoryPool<CountDownLatch> pool;
    private long bytes;

    ReservedMemory(MemoryBudget budget, MemoryPool<CountDownLatch> pool, long bytes) {
        this.budget = budget;
        this.pool = pool;
        this.bytes = bytes;
    }

    public long bytes() {
        return bytes;
    }

    /**
     * Sets the size that is actually needed. An increase does not wait, because two requests that
     * hold memory and wait for more could deadlock.
     */
    public void adjust(long neededBytes) {
        long more = neededBytes - bytes;
        if (more > 0) {
            budget.forceTake(pool, more);
        } else if (more < 0) {
            budget.release(pool, -more);
        }
        bytes = neededBytes;
    }

    /** Releases the whole reservation. Idempotent. */
    @Override
    public void close() {
        adjust(0);
    }
}
