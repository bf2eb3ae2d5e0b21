package io.taffrail.kernel.memory;

import java.util.List;

/** A {@link MemoryPool} for threads that must not block: waiters are called back. */
public final class SharedPool implements PoolUsage {

    private final MemoryPool<Runnable> pool;

    // A copy, so that checks on hot paths take no lock.
    private volatile long takenBytes;

    public SharedPool(long bytesMax) {
        this.pool = new MemoryPool<>(bytesMax, Integer.MAX_VALUE);
    }

    public static SharedPool unlimited() {
        return new SharedPool(Long.MAX_VALUE / 4);
    }

    /**
     * @param onGranted called later, on any thread, if the memory is not available now
     * @return whether the caller has the memory now
     */
    public synchronized boolean reserve(long bytes, Runnable onGranted) {
        boolean isTaken = pool.requestInProgress(onGranted, bytes) == MemoryPool.Verdict.TAKEN;
        takenBytes = pool.takenBytes();
        return isTaken;
    }

    public synchronized boolean tryReserve(long bytes) {
        boolean isTaken = pool.tryTake(bytes);
        takenBytes = pool.takenBytes();
        return isTaken;
    }

    /** Counts memory that must be used even above the limit; a negative amount releases it. */
    public void add(long bytes) {
        if (bytes < 0) {
            release(-bytes);
        } else if (bytes > 0) {
            synchronized (this) {
                pool.forceTake(bytes);
                takenBytes = pool.takenBytes();
            }
        }
    }

    public void release(long bytes) {
        List<Runnable> granted;
        synchronized (this) {
            granted = pool.release(bytes);
            takenBytes = pool.takenBytes();
        }
        granted.forEach(Runnable::run);
    }

    /** Removes a waiter. One that was granted its memory in the meantime is still called. */
    public void cancel(Runnable onGranted) {
        List<Runnable> granted;
        synchronized (this) {
            granted = pool.cancel(onGranted);
            takenBytes = pool.takenBytes();
        }
        granted.forEach(Runnable::run);
    }

    /** Negative while the pool is above its limit. */
    public long freeBytes() {
        return pool.bytesMax() - takenBytes;
    }

    public boolean isExhausted() {
        return freeBytes() <= 0;
    }

    @Override
    public long bytesMax() {
        return pool.bytesMax();
    }

    @Override
    public long takenBytes() {
        return takenBytes;
    }

    @Override
    public synchronized long waitingCount() {
        return pool.waitingCount();
    }
}
