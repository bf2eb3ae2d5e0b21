package io.taffrail.gateway.keys;

import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Storage for key indexes and unsent output: on the heap up to a limit, and in files beyond it.
 * Thread-safe.
 */
public final class IndexSpace {

    private final long heapBytesMax;
    private final @Nullable Store files;
    private final long fileBytesMax;
    private final AtomicLong heapBytes = new AtomicLong();

    /** Zeroed memory, and the action that frees it. */
    public record Block(MemorySegment memory, Runnable free) {}

    /** Memory outside the heap. A block is also freed once its memory is unreachable. */
    @FunctionalInterface
    public interface Store {
        /** Null when the disk is full or fails. */
        @Nullable Block allocate(long bytes);
    }

    /**
     * @param files null without a writable directory
     */
    public IndexSpace(long heapBytesMax, @Nullable Store files, long fileBytesMax) {
        this.heapBytesMax = heapBytesMax;
        this.files = fileBytesMax == 0 ? null : files;
        this.fileBytesMax = fileBytesMax;
    }

    public static IndexSpace onHeap(long bytesMax) {
        return new IndexSpace(bytesMax, null, 0);
    }

    /** The limit for all indexes together, which their owner enforces. */
    public long bytesMax() {
        return files == null ? heapBytesMax : Math.max(heapBytesMax, fileBytesMax);
    }

    public boolean hasFiles() {
        return files != null;
    }

    /** How to raise the limit, for error messages. */
    public String remedy() {
        return files == null
                ? "increase the gateway's heap (TAFFRAIL_HEAP) or set a writable taffrail.gateway.index-dir"
                : "increase taffrail.gateway.index-bytes-max, or free disk space in taffrail.gateway.index-dir";
    }

    /** Returns null if there is no space. */
    public @Nullable Block allocate(long bytes) {
        if (heapBytes.addAndGet(bytes) > heapBytesMax && files != null) {
            heapBytes.addAndGet(-bytes);
            return files.allocate(bytes);
        }
        return new Block(
                MemorySegment.ofArray(new long[Math.toIntExact(bytes / Long.BYTES)]),
                () -> heapBytes.addAndGet(-bytes));
    }
}
