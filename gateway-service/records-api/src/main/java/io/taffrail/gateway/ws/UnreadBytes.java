package io.taffrail.gateway.ws;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes that all sockets together keep for clients that do not read: for each, the rest of its
 * present frame. Any thread.
 */
final class UnreadBytes {

    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();

    UnreadBytes(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * @return whether there is room for so many more, which are counted from now on
     */
    boolean add(int count) {
        if (bytes.addAndGet(count) <= bytesMax) {
            return true;
        }
        bytes.addAndGet(-count);
        return false;
    }

    void remove(int count) {
        bytes.addAndGet(-count);
    }

    long count() {
        return bytes.get();
    }
}
