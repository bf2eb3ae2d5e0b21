package io.taffrail.broker.tier;

import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Arrays of one size that are used again. A short heap takes the unused ones. Thread-safe. */
final class Chunks {
    private final int chunkBytes;
    private SoftReference<ArrayDeque<byte[]>> unused = new SoftReference<>(new ArrayDeque<>());

    Chunks(int chunkBytes) {
        this.chunkBytes = chunkBytes;
    }

    /** The last part is shorter, so that no memory is taken beyond the bytes. */
    List<byte[]> allocate(int bytes) {
        var parts = new ArrayList<byte[]>();
        for (int i = 0; i < bytes / chunkBytes; i++) {
            parts.add(take());
        }
        parts.add(new byte[bytes % chunkBytes]);
        return parts;
    }

    static int sizeOf(List<byte[]> parts) {
        return parts.stream().mapToInt(part -> part.length).sum();
    }

    static byte[] join(List<byte[]> parts, int length) {
        byte[] bytes = new byte[length];
        int at = 0;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, bytes, at, part.length);
            at += part.length;
        }
        return bytes;
    }

    private synchronized byte[] take() {
        byte[] chunk = unused().poll();
        return chunk == null ? new byte[chunkBytes] : chunk;
    }

    /** Takes back a result of {@link #allocate}. */
    synchronized void reuse(List<byte[]> parts) {
        unused().addAll(parts.subList(0, parts.size() - 1));
    }

    private ArrayDeque<byte[]> unused() {
        ArrayDeque<byte[]> chunks = unused.get();
        if (chunks == null) {
            chunks = new ArrayDeque<>();
            unused = new SoftReference<>(chunks);
        }
        return chunks;
    }
}
