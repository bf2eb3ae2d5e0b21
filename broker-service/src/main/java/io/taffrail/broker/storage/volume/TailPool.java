package io.taffrail.broker.storage.volume;

import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.HugePages;
import io.taffrail.kernel.memory.SharedPool;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The memory for the newest bytes of a broker's busy logs, in chunks of equal size. It grows in the
 * background, up to its limit, and never makes a caller wait. Thread-safe.
 */
public final class TailPool {
    private static final int CHUNKS_PER_PAGE = 8;
    private static final int SMALL_CHUNK_BYTES = 4 << 10;

    private final int pageBytes;
    private final SharedPool memory;
    private final IntFunction<ByteBuffer> pages;
    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>();
    private long allocatedBytes;
    private @Nullable TailPool small;
    private boolean growsOnDemand;

    /**
     * @param memory the limit, which is charged for the chunks in use
     * @param pages allocates that many bytes
     */
    public TailPool(int chunkBytes, SharedPool memory, IntFunction<ByteBuffer> pages) {
        this.pageBytes = CHUNKS_PER_PAGE * chunkBytes;
        this.memory = memory;
        this.pages = pages;
    }

    /** Adds a second pool, for logs that grow slowly. Call before any use. */
    public TailPool withSmall(TailPool pool) {
        small = pool;
        pool.growsOnDemand = true;
        return this;
    }

    /** Such a second pool. Its pages are small enough for an event loop to allocate. */
    public static TailPool ofSmallChunks(SharedPool memory) {
        return new TailPool(SMALL_CHUNK_BYTES, memory, ByteBuffer::allocateDirect);
    }

    public @Nullable TailPool small() {
        return small;
    }

    /** A pool from which a disk can write directly. */
    public static TailPool ofDirectMemory(SharedPool memory) {
        return new TailPool(HugePages.PAGE_BYTES / CHUNKS_PER_PAGE, memory, TailPool::directPage);
    }

    private static ByteBuffer directPage(int bytes) {
        return HugePages.allocate(bytes).orElseGet(() -> AppendFile.alignedBuffer(bytes));
    }

    /** A pool without memory, so that every append goes to its file. */
    public static TailPool none() {
        return ofDirectMemory(new SharedPool(0));
    }

    public int chunkBytes() {
        return pageBytes / CHUNKS_PER_PAGE;
    }

    /** How many written bytes a log keeps for its readers, unless the pool {@link #isShort}. */
    public int keptBytes() {
        return pageBytes;
    }

    public boolean isShort() {
        return memory.freeBytes() < memory.bytesMax() / 4;
    }

    /** Adds memory if little is free, which can take long; false if none is free even then. */
    boolean replenish() {
        if (reservePage()) {
            addPage(pages.apply(pageBytes));
        }
        synchronized (this) {
            return !free.isEmpty();
        }
    }

    private synchronized boolean reservePage() {
        boolean isWanted =
                free.size() < CHUNKS_PER_PAGE && allocatedBytes + pageBytes <= memory.bytesMax();
        allocatedBytes += isWanted ? pageBytes : 0;
        return isWanted;
    }

    private synchronized void addPage(ByteBuffer page) {
        for (int i = 0; i < CHUNKS_PER_PAGE; i++) {
            free.addLast(page.slice(i * chunkBytes(), chunkBytes()));
        }
    }

    /**
     * The chunk that was used last, because the CPU may still have it cached; null if none is free.
     */
    public synchronized @Nullable ByteBuffer take() {
        if (growsOnDemand && free.isEmpty()) {
            replenish();
        }
        memory.add(free.isEmpty() ? 0 : chunkBytes());
        return free.pollLast();
    }

    public synchronized void give(ByteBuffer chunk) {
        free.addLast(chunk);
        memory.release(chunkBytes());
    }
}
