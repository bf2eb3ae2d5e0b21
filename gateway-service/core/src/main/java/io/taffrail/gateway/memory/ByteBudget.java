package io.taffrail.gateway.memory;

import java.util.concurrent.atomic.AtomicLong;

/** Counts bytes against a limit. Unlike {@link MemoryBudget}, it never waits. Thread-safe. */
public final class ByteBudget {

    private final long limitBytes;
    private final AtomicLong takenBytes = new AtomicLong();

    public ByteBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Returns false, with nothing taken, if too little is available. */
    public boolean take(long bytes) {
        return takeWithin(bytes, limitBytes);
    }

    /**
     * Like {@link #take}, but a caller that is the only holder may exceed the limit.
     *
     * @param ownBytes what the caller already holds
     */
    public boolean takeOrExceedAlone(long bytes, long ownBytes) {
        return takeWithin(bytes, Math.max(limitBytes, ownBytes + bytes));
    }

    private boolean takeWithin(long bytes, long bytesMax) {
        long before = takenBytes.getAndUpdate(now -> now + bytes > bytesMax ? now : now + bytes);
        return before + bytes <= bytesMax;
    }

    public void release(long bytes) {
        takenBytes.addAndGet(-bytes);
    }

    public long takenBytes() {
        return takenBytes.get();
    }

    public long limitBytes() {
        return limitBytes;
    }
}
