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
    private WeakReference<Block> shared = new WeakReference<>(null);

    /** Its bytes, which outlive it in a response that is still being sent. */
    private WeakReference<byte[]> sharedBytes = new WeakReference<>(null);

    /** Takes over a result of {@link Chunks#allocate}. */
    CachedBlock(Extent extent, List<byte[]> parts, Chunks chunks) throws IOException {
        Block.verify(extent, parts);
        this.extent = extent;
        this.chunks = chunks;
        this.parts = parts;
    }

    /** Null if it has been evicted meanwhile. */
    synchronized @Nullable Block open() {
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
