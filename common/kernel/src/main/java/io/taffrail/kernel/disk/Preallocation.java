package io.taffrail.kernel.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Set;

/** Allocates disk space beyond the end of a file, with Linux's {@code fallocate}. */
final class Preallocation {
    /** Others, such as btrfs and ZFS, may need new space to write an allocated block. */
    private static final Set<String> FILE_SYSTEMS = Set.of("ext4", "xfs");

    private static final int O_WRONLY_CLOEXEC = 0x80001;
    private static final int FALLOC_FL_KEEP_SIZE = 1;

    /** A smaller file has little to return, and a smaller excess may be the file's metadata. */
    private static final long SPARE_BYTES_MIN = 1 << 20;

    /** Linking takes about 100 ms, so it waits for the first use. */
    private static final class Calls {
        static final MethodHandle OPEN = link("open", ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
        static final MethodHandle CLOSE = link("close", ValueLayout.JAVA_INT);
        static final MethodHandle ALLOCATE =
                link(
                        "fallocate",
                        ValueLayout.JAVA_INT,
                        ValueLayout.JAVA_INT,
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_LONG);

        @SuppressWarnings("restricted")
        private static MethodHandle link(String name, ValueLayout... parameters) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(
                    linker.defaultLookup().findOrThrow(name),
                    FunctionDescriptor.of(ValueLayout.JAVA_INT, parameters));
        }
    }

    /** Older C libraries lack it. Unlike that of stat, its result has one layout on all CPUs. */
    private static final class Statx {
        static final int AT_FDCWD = -100;
        static final int WANTS_BLOCKS = 0x400;
        static final int RESULT_BYTES = 256;
        static final int BLOCKS_AT = 48;
        static final int BLOCK_BYTES = 512;
        static final MethodHandle CALL =
                Calls.link(
                        "statx",
                        ValueLayout.JAVA_INT,
                        ValueLayout.ADDRESS,
                        ValueLayout.JAVA_INT,
                        ValueLayout.JAVA_INT,
                        ValueLayout.ADDRESS);
    }

    private Preallocation() {}

    static boolean isReliable(Path directory) {
        try {
            return "Linux".equals(System.getProperty("os.name"))
                    && FILE_SYSTEMS.contains(Files.getFileStore(directory).type());
        } catch (IOException noMountTable) {
            return false;
        }
    }

    static boolean allocate(Path file, long position, long bytes) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocateFrom(file.toString());
            int descriptor = (int) Calls.OPEN.invokeExact(name, O_WRONLY_CLOEXEC);
            if (descriptor < 0) {
                return false;
            }
            int status =
                    (int)
                            Calls.ALLOCATE.invokeExact(
                                    descriptor, FALLOC_FL_KEEP_SIZE, position, bytes);
            return ((int) Calls.CLOSE.invokeExact(descriptor) | status) == 0;
        } catch (Throwable unavailable) {
            return false;
        }
    }

    static boolean hasSpare(Path file) {
        long sizeBytes = file.toFile().length();
        if (sizeBytes < SPARE_BYTES_MIN) {
            return false;
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocateFrom(file.toString());
            MemorySegment result = arena.allocate(Statx.RESULT_BYTES, Long.BYTES);
            int status =
                    (int)
                            Statx.CALL.invokeExact(
                                    Statx.AT_FDCWD, name, 0, Statx.WANTS_BLOCKS, result);
            long takenBytes =
                    result.get(ValueLayout.JAVA_LONG, Statx.BLOCKS_AT) * Statx.BLOCK_BYTES;
            return status == 0 && takenBytes - sizeBytes > SPARE_BYTES_MIN;
        } catch (Throwable unavailable) {
            return false;
        }
    }

    /** Truncates the file to its own size, which a channel would skip. */
    static void release(Path file) {
        if (!Files.exists(file)) {
            return;
        }
        try (var opened = new RandomAccessFile(file.toFile(), "rw")) {
            // Retention uses that time for records without a timestamp.
            FileTime written = Files.getLastModifiedTime(file);
            opened.setLength(opened.length());
            Files.setLastModifiedTime(file, written);
        } catch (IOException e) {
            // The space returns when the file grows into it, or is deleted.
        }
    }
}
