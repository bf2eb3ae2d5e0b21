package io.taffrail.gateway.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A pool of off-heap memory chunks. Freed chunks are reused, because little of such memory is
 * returned to the operating system, and a new chunk would have to be zeroed first.
 */
final class ChunkPool {

    static final int CHUNK_BYTES = 64 * 1024;

    private final long keptMax;
    private final Deque<Chunk> free = new ArrayDeque<>();

    /** A chunk, which may still contain old data. */
    record Chunk(Arena arena, MemorySegment bytes) {}

    /**
     * @param keptBytesMax the limit on pooled bytes; chunks beyond it are freed
     */
    ChunkPool(long keptBytesMax) {
        this.keptMax = keptBytesMax / CHUNK_BYTES;
    }

    Chunk take() {
        synchronized (free) {
            Chunk kept = free.poll();
            if (kept != null) {
                return kept;
            }
        }
        @SuppressWarnings("MustBeClosedChecker") // release() closes it.
        Arena arena = Arena.ofShared();
        return new Chunk(arena, arena.allocate(CHUNK_BYTES));
    }

    void release(Chunk chunk) {
        synchronized (free) {
            if (free.size() < keptMax) {
                free.push(chunk);
                return;
            }
        }
        chunk.arena().close();
    }
}
