package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.volume.TailPool;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The end of a file, in chunks of a {@link TailPool}. A byte never changes once it is added, so
 * readers use it without the lock. A chunk returns to the pool when its last reader has finished.
 *
 * <p>Thread-safe.
 */
final class TailChunks {

    /** Holds the file's bytes from a multiple of the chunk size on. */
    private static final class Chunk {
        final ByteBuffer memory;

        /** The readers, and the list while the chunk is in it. */
        int users = 1;

        Chunk(ByteBuffer memory) {
            this.memory = memory;
        }
    }

    /** Adjacent bytes, which stay valid until this is closed. */
    final class Lease implements AutoCloseable {
        private final Chunk chunk;
        private final ByteBuffer bytes;

        private Lease(Chunk chunk, ByteBuffer bytes) {
            this.chunk = chunk;
            this.bytes = bytes;
        }

        ByteBuffer bytes() {
            return bytes;
        }

        @Override
        public void close() {
            release(chunk);
        }
    }

    private final TailPool pool;
    private final int chunkBytes;
    private final List<Chunk> chunks = new ArrayList<>();

    // The range that the chunks hold. It is empty if there are none.
    private long startPosition;
    private long endPosition;

    TailChunks(TailPool pool) {
        this.pool = pool;
        this.chunkBytes = pool.chunkBytes();
    }

    synchronized boolean isEmpty() {
        return chunks.isEmpty();
    }

    synchronized long endPosition() {
        return endPosition;
    }

    /** The number of bytes from the position on that are only in the file; unlimited if empty. */
    synchronized long bytesBefore(long position) {
        return chunks.isEmpty() ? Long.MAX_VALUE : Math.max(0, startPosition - position);
    }

    /**
     * Adds all bytes or none.
     *
     * @param position the end of the file, including the bytes that are here
     * @return false if the pool has too few chunks
     */
    synchronized boolean add(long position, ByteBuffer[] buffers, int count, long bytes) {
        if (chunks.isEmpty()) {
            startPosition = position;
            endPosition = position;
        }
        int before = chunks.size();
        while (chunks.size() <= slotOf(position + bytes - 1)) {
            ByteBuffer memory = pool.take();
            if (memory == null) {
                drop(chunks.subList(before, chunks.size()));
                return false;
            }
            chunks.add(new Chunk(memory));
        }
        for (int i = 0; i < count; i++) {
            copy(buffers[i]);
        }
        return true;
    }

    private void copy(ByteBuffer source) {
        while (source.hasRemaining()) {
            int at = (int) (endPosition % chunkBytes);
            int length = Math.min(source.remaining(), chunkBytes - at);
            chunks.get(slotOf(endPosition)).memory.put(at, source, source.position(), length);
            source.position(source.position() + length);
            endPosition += length;
        }
    }

    private int slotOf(long position) {
        return (int) (position / chunkBytes - startPosition / chunkBytes);
    }

    /** At most that many bytes from the position on, or null if that byte is not here. */
    synchronized @Nullable Lease lease(long position, long bytesMax) {
        if (chunks.isEmpty() || position < startPosition || position >= endPosition) {
            return null;
        }
        Chunk chunk = chunks.get(slotOf(position));
        retain(chunk);
        int at = (int) (position % chunkBytes);
        long length = Math.min(Math.min(bytesMax, endPosition - position), chunkBytes - at);
        return new Lease(chunk, chunk.memory.slice(at, (int) length));
    }

    /** Gives up the chunks that have nothing from the position on. */
    synchronized void dropBefore(long position) {
        if (position >= endPosition) {
            drop(chunks);
        } else if (position > startPosition && !chunks.isEmpty()) {
            drop(chunks.subList(0, slotOf(position)));
            startPosition = Math.max(startPosition, position - position % chunkBytes);
        }
    }

    private void drop(List<Chunk> some) {
        some.forEach(this::release);
        some.clear();
    }

    private void retain(Chunk chunk) {
        chunk.users++;
    }

    private synchronized void release(Chunk chunk) {
        if (--chunk.users == 0) {
            pool.give(chunk.memory);
        }
    }
}
