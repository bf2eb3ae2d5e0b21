package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.keys.IndexSpace;

/** Counts the keys of all tables, and their memory. Written on the loop; any thread may read. */
final class KeyMemory {

    private final IndexSpace space;
    private volatile long takenBytes;
    private volatile long keyCount;

    KeyMemory(IndexSpace space) {
        this.space = space;
    }

    IndexSpace space() {
        return space;
    }

    long bytesMax() {
        return space.bytesMax();
    }

    long takenBytes() {
        return takenBytes;
    }

    boolean has(long bytes) {
        return takenBytes + bytes <= bytesMax();
    }

    long keyCount() {
        return keyCount;
    }

    /** May exceed the limit, because the memory is already allocated. */
    @SuppressWarnings("NonAtomicOperationOnVolatileField") // Only one thread writes.
    void add(long bytes, long keys) {
        takenBytes += bytes;
        keyCount += keys;
    }
}
