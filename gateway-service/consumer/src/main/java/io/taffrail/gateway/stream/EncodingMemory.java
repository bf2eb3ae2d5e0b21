package io.taffrail.gateway.stream;

import io.taffrail.gateway.memory.MemoryBudget;
import io.taffrail.gateway.memory.ReservedMemory;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The memory for the encoded records of all subscriptions: reserved while a chunk is encoded, and a
 * limited cache of the newest encodings. Chunks refer to their encodings weakly, so the garbage
 * collector frees all others. Any thread.
 */
final class EncodingMemory {

    private static final int SMALL_BYTES = 64 * 1024;

    /** The cache is emptied after this many seconds without a new encoding. */
    private static final int IDLE_TICKS_MAX = 5;

    private final MemoryBudget encoding;
    private final long cachedBytesMax;

    // Guarded by this.
    private final Deque<EncodedRecords> cached = new ArrayDeque<>();
    private long cachedBytes;
    private int idleTicks;

    EncodingMemory(FeedLimits limits) {
        this.encoding = new MemoryBudget(limits.memoryBytes(), SMALL_BYTES, 0, 0);
        this.cachedBytesMax = limits.encodedBytes();
    }

    /** Waits for the memory to encode the chunk. The holder must not wait for a client. */
    ReservedMemory reserve(FetchedChunk chunk) throws InterruptedIOException {
        try {
            return encoding.takeInProgress(chunk.heapBytes());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Caches an encoding for other subscribers. The newest is kept regardless of its size. */
    synchronized void cache(EncodedRecords records) {
        idleTicks = 0;
        cachedBytes += records.memoryBytes();
        while (cachedBytes > cachedBytesMax && !cached.isEmpty()) {
            cachedBytes -= cached.remove().memoryBytes();
        }
        cached.add(records);
    }

    synchronized void tick() {
        if (++idleTicks == IDLE_TICKS_MAX) {
            cached.clear();
            cachedBytes = 0;
        }
    }

    synchronized long cachedBytes() {
        return cachedBytes;
    }
}
