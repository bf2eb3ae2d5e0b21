package io.taffrail.schema.format;

import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets only one thread in the process at a time decompress or convert large records. Their size is
 * known only after the work has started, too late to reserve memory with the request. The holder
 * must not wait for a client, the cluster or memory.
 */
public final class LargeRecordLock implements AutoCloseable {

    /** Below this, all cores together use at most a sixteenth of the heap. */
    private static final long LARGE_BYTES =
            Math.max(
                    1 << 20,
                    CodecLimits.HEAP_BYTES / 128 / Runtime.getRuntime().availableProcessors());

    /** The heap that converting a record uses per byte, including all copies. */
    private static final int HEAP_PER_BYTE = 8;

    private static final ReentrantLock LOCK = new ReentrantLock(true);

    private boolean isHeld;

    /** Acquires the lock if a record of that size is large. */
    public void acquireFor(long recordBytes) {
        if (recordBytes > LARGE_BYTES && !isHeld) {
            LOCK.lock();
            isHeld = true;
        }
    }

    /**
     * Acquires the lock for a record that a library holds as an object tree, if the tree is large.
     */
    void acquireForTree(long heapBytes) throws SchemaViolation {
        if (heapBytes > CodecLimits.TREE_BYTES_MAX) {
            throw SchemaViolation.tooLarge(
                    "the record has too many values: converting it takes about %d bytes, but the limit is %d: split it, or increase TAFFRAIL_HEAP"
                            .formatted(heapBytes, CodecLimits.TREE_BYTES_MAX));
        }
        acquireFor(heapBytes / HEAP_PER_BYTE);
    }

    /** Releases the lock, on the thread that acquired it. It can be acquired again. */
    @Override
    public void close() {
        if (isHeld) {
            isHeld = false;
            LOCK.unlock();
        }
    }
}
