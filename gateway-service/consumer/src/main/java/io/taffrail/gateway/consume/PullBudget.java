package io.taffrail.gateway.consume;

import java.util.concurrent.atomic.AtomicLong;

/** The memory limit shared by all polls in progress. Thread-safe. */
final class PullBudget {

    private final long bytesMax;
    private final AtomicLong reservedBytes = new AtomicLong();

    PullBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Reserves memory, if it is available.
     *
     * @param ownBytes memory that the caller already holds and needs for its response
     */
    boolean reserve(long bytes, long ownBytes) {
        long all = reservedBytes.addAndGet(bytes);
        // A single poll may exceed the limit, or a larger record could never be read.
        if (all > bytesMax && all > bytes + ownBytes) {
            reservedBytes.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    void release(long bytes) {
        reservedBytes.addAndGet(-bytes);
    }

    long reservedBytes() {
        return reservedBytes.get();
    }
}
