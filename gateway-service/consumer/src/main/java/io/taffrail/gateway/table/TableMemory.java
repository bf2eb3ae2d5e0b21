package io.taffrail.gateway.table;

import java.util.concurrent.atomic.AtomicLong;

/** Tracks the memory of all tables of a gateway. Thread-safe. */
final class TableMemory {

    private final long bytesMax;
    private final AtomicLong taken = new AtomicLong();

    TableMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    long bytesMax() {
        return bytesMax;
    }

    /**
     * @return false, with nothing reserved, if too little is available
     */
    boolean take(long bytes) {
        long before = taken.getAndUpdate(now -> now + bytes > bytesMax ? now : now + bytes);
        return before + bytes <= bytesMax;
    }

    void release(long bytes) {
        taken.addAndGet(-bytes);
    }

    long takenBytes() {
        return taken.get();
    }
}
