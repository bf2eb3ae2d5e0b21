package io.taffrail.gateway.keys;

/** Counts the keys of several indexes, and their memory. One thread writes; any may read. */
public final class KeyMemory {

    private final IndexSpace space;
    private volatile long takenBytes;
    private volatile long keyCount;

    public KeyMemory(IndexSpace space) {
        this.space = space;
    }

    public IndexSpace space() {
        return space;
    }

    public long bytesMax() {
        return space.bytesMax();
    }

    public long takenBytes() {
        return takenBytes;
    }

    public boolean has(long bytes) {
        return takenBytes + bytes <= bytesMax();
    }

    public long keyCount() {
        return keyCount;
    }

    /** May exceed the limit, because the memory is already allocated. */
    @SuppressWarnings("NonAtomicOperationOnVolatileField") // Only one thread writes.
    public void add(long bytes, long keys) {
        takenBytes += bytes;
        keyCount += keys;
    }
}
