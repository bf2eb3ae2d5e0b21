package io.taffrail.kernel.disk;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Physically contiguous memory for direct writes. The disk gets such a buffer as one range instead
 * of one for each 4 kB, which makes a large write up to twice as fast.
 */
public final class HugePages {

    public static final int PAGE_BYTES = 2 << 20;

    private static final int MADV_DONTNEED = 4;
    private static final int MADV_HUGEPAGE = 14;

    private HugePages() {}

    /**
     * A zeroed buffer, which Linux backs with a transparent huge page if it has one. The first call
     * takes about 100 ms.
     *
     * @return empty on other systems, without memory, or if the buffer is larger than such a page
     */
    @SuppressWarnings("restricted")
    public static Optional<ByteBuffer> allocate(int bytes) {
        if (bytes > PAGE_BYTES || !"Linux".equals(System.getProperty("os.name"))) {
            return Optional.empty();
        }
        try {
            Linker linker = Linker.nativeLinker();
            MethodHandle advise =
                    linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("madvise"),
                            FunctionDescriptor.ofVoid(
                                    ValueLayout.ADDRESS,
                                    ValueLayout.JAVA_LONG,
                                    ValueLayout.JAVA_INT));
            MemorySegment page = Arena.ofAuto().allocate(PAGE_BYTES, PAGE_BYTES);
            advise.invokeExact(page, page.byteSize(), MADV_HUGEPAGE);
            // Releases the small pages that zeroing has touched.
            advise.invokeExact(page, page.byteSize(), MADV_DONTNEED);
            return Optional.of(page.asSlice(0, bytes).asByteBuffer());
        } catch (Throwable unavailable) {
            // Any other buffer is only slower.
            return Optional.empty();
        }
    }
}
