package io.taffrail.gateway.consume;

import java.util.concurrent.atomic.AtomicLong;

/** The memory limit shared by all polls in progress. Thread-safe. */
final class PullBudget {

    private final long bytesMax;
    private final AtomicLong takenBytes = new AtomicLong();

    PullBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Reserves memory, if it is available.
     * @param ownBytes memory that the caller already holds and needs for its response
     */
    boolean take(long bytes, long ownBytes) {
        long all = takenBytes.addAndGet(bytes);
        // A single poll may exceed the limit, or a larger record could never be read.
        if (all > bytesMax && all > bytes + ownBytes) {
            takenBytes.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    void giveBack(long bytes) {
        takenBytes.addAndGet(-bytes);
    }

    long takenBytes() {
        return takenBytes.get();
    }
}
