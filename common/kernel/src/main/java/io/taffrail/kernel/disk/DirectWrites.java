package io.taffrail.kernel.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Opens files with O_DIRECT and O_DSYNC: a write bypasses the page cache and returns when durable.
 */
final class DirectWrites {
    private DirectWrites() {}

    /** Null if the operating system or the file system does not support it. */
    static @Nullable FileChannel open(Path file) {
        // On macOS, O_DSYNC does not flush the drive's cache.
        if (!"Linux".equals(System.getProperty("os.name"))) {
            return null;
        }
        try {
            if (AppendFile.BLOCK_BYTES % Files.getFileStore(file).getBlockSize() != 0) {
                return null;
            }
            // Uses reflection, because the compiler warns about every reference to this class.
            Class<?> options = Class.forName("com.sun.nio.file.ExtendedOpenOption");
            var direct = (OpenOption) options.getField("DIRECT").get(null);
            return FileChannel.open(
                    file, StandardOpenOption.WRITE, StandardOpenOption.DSYNC, direct);
        } catch (IOException | ReflectiveOperationException | RuntimeException e) {
            return null;
        }
    }
}
