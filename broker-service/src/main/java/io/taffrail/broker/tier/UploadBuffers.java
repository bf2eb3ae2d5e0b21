package io.taffrail.broker.tier;

import java.lang.ref.SoftReference;
import java.util.ArrayDeque;

/**
 * The arrays of finished uploads. A new array for each object would outlive a young collection, and
 * so cause full ones. A short heap takes the unused arrays. Thread-safe.
 */
final class UploadBuffers {
    private static final int ARRAYS_MAX = 16;

    private final long bytesMax;
    private SoftReference<ArrayDeque<byte[]>> unused = new SoftReference<>(new ArrayDeque<>());

    UploadBuffers(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Rounds up by less than an eighth, so that similar objects can use the same array. */
    static int sizeFor(int bytes) {
        int unit = Math.max(1, Integer.highestOneBit(bytes) / 8);
        return Math.max(bytes, Math.ceilDiv(bytes, unit) * unit);
    }

    /** An array with any contents, of the {@link #sizeFor} that many bytes. */
    synchronized byte[] take(int bytes) {
        for (var all = unused().iterator(); all.hasNext(); ) {
            byte[] each = all.next();
            if (each.length == sizeFor(bytes)) {
                all.remove();
                return each;
            }
        }
        return new byte[sizeFor(bytes)];
    }

    /** Only after a successful upload, because a failed one may still read its array. */
    synchronized void reuse(byte[] array) {
        ArrayDeque<byte[]> arrays = unused();
        arrays.add(array);
        while (arrays.size() > ARRAYS_MAX
                || arrays.stream().mapToLong(each -> each.length).sum() > bytesMax) {
            arrays.remove();
        }
    }

    private ArrayDeque<byte[]> unused() {
        ArrayDeque<byte[]> arrays = unused.get();
        if (arrays == null) {
            arrays = new ArrayDeque<>();
            unused = new SoftReference<>(arrays);
        }
        return arrays;
    }
}
