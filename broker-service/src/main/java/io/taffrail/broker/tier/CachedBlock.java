package io.taffrail.broker.tier;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A block in the cache. It outlives a young collection, so a new array for each would fill the old
 * generation during a replay, and cause a full collection every second. Its bytes are therefore in
 * reused chunks, and readers get a short-lived copy, which no reuse can change. Thread-safe.
 */
final class CachedBlock {
    private final Extent extent;
    private final Chunks chunks;
    private @Nullable List<byte[]> parts;

    /** The copy that readers share until the next collection. */
    private WeakReference<Block> shared;

    /** Its bytes, which outlive it in a response that is still being sent. */
    private WeakReference<byte[]> sharedBytes;

    CachedBlock(Extent extent, byte[] bytes, Chunks chunks) throws IOException {
        this.shared = new WeakReference<>(Block.of(extent, bytes));
        this.sharedBytes = new WeakReference<>(bytes);
        this.extent = extent;
        this.chunks = chunks;
        this.parts = chunks.copyOf(bytes);
    }

    /** Null if it has been evicted meanwhile. */
    synchronized @Nullable Block open() throws IOException {
        Block block = shared.get();
        if (block == null && parts != null) {
            byte[] bytes = sharedBytes.get();
            if (bytes == null) {
                bytes = Chunks.join(parts, extent.length());
                sharedBytes = new WeakReference<>(bytes);
            }
            block = Block.of(extent, bytes);
            shared = new WeakReference<>(block);
        }
        return block;
    }

    synchronized void onEvicted() {
        if (parts != null) {
            chunks.reuse(parts);
            parts = null;
        }
    }
}
