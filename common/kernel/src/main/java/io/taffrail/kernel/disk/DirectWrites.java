package io.taffrail.kernel.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** A second channel of a file, whose writes bypass the page cache. Used by one thread at a time. */
final class DirectWrites implements Closeable {
    private final @Nullable FileChannel channel;

    /**
     * @param isDurable whether a write returns only when it is durable
     */
    DirectWrites(Path file, boolean isDurable) {
        channel = open(file, isDurable);
    }

    /** Null if the operating system or the file system does not support it. */
    @Nullable FileChannel channel() {
        return channel;
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }

    private static @Nullable FileChannel open(Path file, boolean isDurable) {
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
            return isDurable
                    ? FileChannel.open(
                            file, StandardOpenOption.WRITE, StandardOpenOption.DSYNC, direct)
                    : FileChannel.open(file, StandardOpenOption.WRITE, direct);
        } catch (IOException | ReflectiveOperationException | RuntimeException e) {
            return null;
        }
    }
}
