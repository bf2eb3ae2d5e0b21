package io.taffrail.gateway.idempotency;

/** Counts the keys of all tables, and their memory. Written on the loop; any thread may read. */
final class KeyMemory {

    private final long bytesMax;
    private volatile long takenBytes;
    private volatile long keyCount;

    KeyMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    long bytesMax() {
        return bytesMax;
    }

    long takenBytes() {
        return takenBytes;
    }

    boolean has(long bytes) {
        return takenBytes + bytes <= bytesMax;
    }

    long keyCount() {
        return keyCount;
    }

    /** Also above the bound, for what is there already. */
    @SuppressWarnings("NonAtomicOperationOnVolatileField") // One thread writes.
    void add(long bytes, long keys) {
        takenBytes += bytes;
        keyCount += keys;
    }
}
