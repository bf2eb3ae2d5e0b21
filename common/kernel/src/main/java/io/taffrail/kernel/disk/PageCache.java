package io.taffrail.kernel.disk;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;

/** Inspects, fills and flushes ranges of Linux's page cache. Every call opens the file by name. */
final class PageCache {
    private static final int O_RDONLY_CLOEXEC = 0x80000;
    private static final int PROT_NONE = 0;
    private static final int MAP_SHARED = 1;
    private static final int POSIX_FADV_RANDOM = 1;
    private static final int SYNC_FILE_RANGE_WRITE_AND_WAIT = 7;
    private static final int SCRATCH_BYTES = 1 << 20;

    /** These pass all integers in registers, so one signature serves every function. */
    private static final boolean IS_SUPPORTED =
            "Linux".equals(System.getProperty("os.name"))
                    && Set.of("amd64", "aarch64").contains(System.getProperty("os.arch"));

    /** 0 until the functions are linked, which takes too long for an event loop. */
    private static volatile int pageBytes;

    private static final class Calls {
        static final MethodHandle CALL = link();
        static final MemorySegment OPEN = find("open");
        static final MemorySegment CLOSE = find("close");
        static final MemorySegment MAP = find("mmap");
        static final MemorySegment UNMAP = find("munmap");
        static final MemorySegment RESIDENCE = find("mincore");
        static final MemorySegment ADVISE = find("posix_fadvise");
        static final MemorySegment READ = find("pread");
        static final MemorySegment WRITE_OUT = find("sync_file_range");
        static final MemorySegment PAGE_SIZE = find("getpagesize");

        /** Nothing reads it, so all threads share it. */
        static final MemorySegment SCRATCH = Arena.global().allocate(SCRATCH_BYTES);

        @SuppressWarnings("restricted")
        private static MethodHandle link() {
            ValueLayout word = ValueLayout.JAVA_LONG;
            return Linker.nativeLinker()
                    .downcallHandle(
                            FunctionDescriptor.of(word, word, word, word, word, word, word));
        }

        private static MemorySegment find(String name) {
            return Linker.nativeLinker().defaultLookup().findOrThrow(name);
        }
    }

    private interface OnFile {
        long run(int descriptor, Arena arena) throws Throwable;
    }

    private PageCache() {}

    /** Links the functions. Until then, no range counts as cached. */
    static void prepare() {
        if (IS_SUPPORTED && pageBytes == 0) {
            try {
                pageBytes = (int) call(Calls.PAGE_SIZE);
            } catch (Throwable unavailable) {
                // Readers then load every range.
            }
        }
    }

    /** The mapping is never accessed, so it cannot fault. */
    static long cachedBytes(Path file, long position, int bytes) {
        int page = pageBytes;
        if (page == 0) {
            return 0;
        }
        long skipped = position % page;
        long length = skipped + bytes;
        long pages =
                onFile(
                        file,
                        (descriptor, arena) -> {
                            MemorySegment flags = arena.allocate(Math.ceilDiv(length, page));
                            long address =
                                    call(
                                            Calls.MAP,
                                            0,
                                            length,
                                            PROT_NONE,
                                            MAP_SHARED,
                                            descriptor,
                                            position - skipped);
                            if (address == -1) {
                                return 0;
                            }
                            int status =
                                    (int) call(Calls.RESIDENCE, address, length, flags.address());
                            call(Calls.UNMAP, address, length);
                            int count = 0;
                            while (status == 0
                                    && count < flags.byteSize()
                                    && (flags.get(ValueLayout.JAVA_BYTE, count) & 1) == 1) {
                                count++;
                            }
                            return count;
                        });
        return Math.clamp(pages * page - skipped, 0, bytes);
    }

    static boolean load(Path file, long position, int bytes) {
        return onFile(
                        file,
                        (descriptor, _) -> {
                            // Disables read-ahead, for this descriptor only.
                            call(Calls.ADVISE, descriptor, 0, 0, POSIX_FADV_RANDOM);
                            long read = 0;
                            for (int at = 0; at < bytes; at += SCRATCH_BYTES) {
                                read +=
                                        call(
                                                Calls.READ,
                                                descriptor,
                                                Calls.SCRATCH.address(),
                                                Math.min(SCRATCH_BYTES, bytes - at),
                                                position + at);
                            }
                            return read;
                        })
                == bytes;
    }

    static boolean writeOut(Path file, long position, int bytes) {
        return onFile(
                        file,
                        (descriptor, _) ->
                                (int)
                                        call(
                                                Calls.WRITE_OUT,
                                                descriptor,
                                                position,
                                                bytes,
                                                SYNC_FILE_RANGE_WRITE_AND_WAIT))
                == 0;
    }

    /** Returns -1 if the file cannot be opened, or the functions are not available. */
    private static long onFile(Path file, OnFile work) {
        prepare();
        if (pageBytes == 0) {
            return -1;
        }
        try (Arena arena = Arena.ofConfined()) {
            int descriptor =
                    (int)
                            call(
                                    Calls.OPEN,
                                    arena.allocateFrom(file.toString()).address(),
                                    O_RDONLY_CLOEXEC);
            if (descriptor < 0) {
                return -1;
            }
            try {
                return work.run(descriptor, arena);
            } finally {
                call(Calls.CLOSE, descriptor);
            }
        } catch (Throwable unavailable) {
            return -1;
        }
    }

    private static long call(MemorySegment function, long... arguments) throws Throwable {
        long[] all = Arrays.copyOf(arguments, 6);
        return (long)
                Calls.CALL.invokeExact(function, all[0], all[1], all[2], all[3], all[4], all[5]);
    }
}
