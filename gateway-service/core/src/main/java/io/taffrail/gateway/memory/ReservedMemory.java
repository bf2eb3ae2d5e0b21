package io.taffrail.gateway.memory;

import io.taffrail.kernel.memory.MemoryPool;
import java.util.concurrent.CountDownLatch;

/** Memory that a request has taken, until it is closed. Belongs to the request's thread. */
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
     * Sets the size that is really needed. A larger size is counted without a wait: two requests
     * that hold memory and wait for more could wait for each other.
     */
    public void adjust(long neededBytes) {
        long more = neededBytes - bytes;
        if (more > 0) {
            budget.takeAnyway(pool, more);
        } else if (more < 0) {
            budget.giveBack(pool, -more);
        }
        bytes = neededBytes;
    }

    /** Gives all of it back; a second time does nothing. */
    @Override
    public void close() {
        adjust(0);
    }
}
