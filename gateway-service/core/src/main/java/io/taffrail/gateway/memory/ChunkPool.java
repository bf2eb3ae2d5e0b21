package io.taffrail.gateway.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A pool of memory chunks outside of the heap. Freed chunks are used again: the system gets back
 * little of such memory, and a new chunk would have to be cleared first.
 */
final class ChunkPool {

    static final int CHUNK_BYTES = 64 * 1024;

    private final long keptMax;
    private final Deque<Chunk> free = new ArrayDeque<>();

    /** One chunk, which still has its old content. */
    record Chunk(Arena arena, MemorySegment bytes) {}

    /**
     * @param keptBytesMax how many unused bytes are kept; more are freed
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
        Arena arena = Arena.ofShared();
        return new Chunk(arena, arena.allocate(CHUNK_BYTES));
    }

    void giveBack(Chunk chunk) {
        synchronized (free) {
            if (free.size() < keptMax) {
                free.push(chunk);
                return;
            }
        }
        chunk.arena().close();
    }
}
