package io.taffrail.gateway.memory;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.memory.MemoryPool;
import io.taffrail.kernel.memory.MemoryPool.Verdict;
import io.taffrail.kernel.memory.PoolUsage;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Grants memory to requests in FIFO order. Small requests have their own pool, so that they never
 * wait for large ones. The caller's thread blocks, and should be virtual. The lock guards both
 * pools.
 */
public final class MemoryBudget implements PoolUsage {

    /** An eighth is for small requests. */
    private static final int SMALL_PART = 8;

    private final long smallBytesMax;
    private final long waitMs;
    private final MemoryPool<CountDownLatch> small;
    private final MemoryPool<CountDownLatch> large;
    private final ReentrantLock lock = new ReentrantLock();
    private long rejectedCount;

    /**
     * @param bytesMax the total limit
     * @param smallBytesMax the size up to which a request counts as small
     * @param waitingMax the number of waiters per pool above which new requests are rejected
     * @param waitMs how long a new request waits before it is rejected
     */
    public MemoryBudget(long bytesMax, long smallBytesMax, int waitingMax, long waitMs) {
        this.smallBytesMax = smallBytesMax;
        this.waitMs = waitMs;
        this.small = new MemoryPool<>(bytesMax / SMALL_PART, waitingMax);
        this.large = new MemoryPool<>(bytesMax - bytesMax / SMALL_PART, waitingMax);
    }

    /** Reserves memory for a new request, which is rejected if none becomes available in time. */
    public CallResult<ReservedMemory> take(long bytes) throws InterruptedException {
        MemoryPool<CountDownLatch> pool = poolFor(bytes);
        var turn = new CountDownLatch(1);
        Verdict verdict;
        lock.lock();
        try {
            verdict = pool.request(turn, bytes);
            rejectedCount += verdict == Verdict.REJECTED ? 1 : 0;
        } finally {
            lock.unlock();
        }
        return switch (verdict) {
            case TAKEN -> CallResult.of(new ReservedMemory(this, pool, bytes));
            case WAITS ->
                    await(pool, turn, bytes)
                            ? CallResult.of(new ReservedMemory(this, pool, bytes))
                            : rejected(pool, "no memory became available within " + waitMs + " ms");
            case REJECTED -> rejected(pool, "too many requests are waiting for memory");
        };
    }

    /** Reserves memory for a new request without waiting. Returns null if there is none. */
    public @Nullable ReservedMemory tryTake(long bytes) {
        MemoryPool<CountDownLatch> pool = poolFor(bytes);
        lock.lock();
        try {
            return pool.tryTake(bytes) ? new ReservedMemory(this, pool, bytes) : null;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Reserves memory for the next step of a request in progress. The wait always ends, because no
     * step that holds memory waits for a client or for more memory.
     */
    public ReservedMemory takeInProgress(long bytes) throws InterruptedException {
        MemoryPool<CountDownLatch> pool = poolFor(bytes);
        var turn = new CountDownLatch(1);
        Verdict verdict;
        lock.lock();
        try {
            verdict = pool.requestInProgress(turn, bytes);
        } finally {
            lock.unlock();
        }
        if (verdict == Verdict.WAITS) {
            try {
                turn.await();
            } catch (InterruptedException e) {
                if (!cancel(pool, turn)) {
                    release(pool, bytes);
                }
                throw e;
            }
        }
        return new ReservedMemory(this, pool, bytes);
    }

    /** Counts memory that is already in use, so that later requests wait for it. */
    ReservedMemory forceTake(long bytes) {
        MemoryPool<CountDownLatch> pool = poolFor(bytes);
        forceTake(pool, bytes);
        return new ReservedMemory(this, pool, bytes);
    }

    /**
     * @return whether the caller got the memory
     */
    private boolean await(MemoryPool<CountDownLatch> pool, CountDownLatch turn, long bytes)
            throws InterruptedException {
        try {
            if (turn.await(waitMs, TimeUnit.MILLISECONDS) || !cancel(pool, turn)) {
                return true;
            }
        } catch (InterruptedException e) {
            if (!cancel(pool, turn)) {
                release(pool, bytes);
            }
            throw e;
        }
        lock.lock();
        try {
            rejectedCount++;
        } finally {
            lock.unlock();
        }
        return false;
    }

    /**
     * @return false if the memory was granted before the wait could be cancelled
     */
    private boolean cancel(MemoryPool<CountDownLatch> pool, CountDownLatch turn) {
        lock.lock();
        try {
            if (turn.getCount() == 0) {
                return false;
            }
            pool.cancel(turn).forEach(CountDownLatch::countDown);
            return true;
        } finally {
            lock.unlock();
        }
    }

    void release(MemoryPool<CountDownLatch> pool, long bytes) {
        lock.lock();
        try {
            List<CountDownLatch> served = pool.release(bytes);
            served.forEach(CountDownLatch::countDown);
        } finally {
            lock.unlock();
        }
    }

    void forceTake(MemoryPool<CountDownLatch> pool, long bytes) {
        lock.lock();
        try {
            pool.forceTake(bytes);
        } finally {
            lock.unlock();
        }
    }

    private MemoryPool<CountDownLatch> poolFor(long bytes) {
        return bytes <= smallBytesMax ? small : large;
    }

    private CallResult<ReservedMemory> rejected(MemoryPool<CountDownLatch> pool, String why) {
        return CallResult.failure(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                "requests are using "
                        + of(pool, MemoryPool::takenBytes)
                        + " of the "
                        + pool.bytesMax()
                        + " bytes that the gateway reserves for requests of this size, and "
                        + why
                        + ": retry in a second, or increase taffrail.gateway.request-bytes-max");
    }

    @Override
    public long bytesMax() {
        return small.bytesMax() + large.bytesMax();
    }

    @Override
    public long takenBytes() {
        return of(small, MemoryPool::takenBytes) + of(large, MemoryPool::takenBytes);
    }

    /** The number of requests that are waiting for memory. */
    @Override
    public long waitingCount() {
        return of(small, MemoryPool::waitingCount) + of(large, MemoryPool::waitingCount);
    }

    /** The number of requests rejected since startup. */
    public long rejectedCount() {
        lock.lock();
        try {
            return rejectedCount;
        } finally {
            lock.unlock();
        }
    }

    private long of(
            MemoryPool<CountDownLatch> pool, ToLongFunction<MemoryPool<CountDownLatch>> number) {
        lock.lock();
        try {
            return number.applyAsLong(pool);
        } finally {
            lock.unlock();
        }
    }
}
