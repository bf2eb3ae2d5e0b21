package io.taffrail.gateway.consume;

import java.util.concurrent.atomic.AtomicLong;

/** The memory of all polls that are being answered. Any thread. */
final class PullBudget {

    private final long bytesMax;
    private final AtomicLong takenBytes = new AtomicLong();

    PullBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Takes that much memory, if it is available.
     *
     * @param ownBytes what the caller holds and cannot answer without
     */
    boolean take(long bytes, long ownBytes) {
        long all = takenBytes.addAndGet(bytes);
        // A single poll may exceed the bound: otherwise a larger record could never be read.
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
