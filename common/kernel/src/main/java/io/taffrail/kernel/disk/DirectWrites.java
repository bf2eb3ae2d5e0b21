package io.taffrail.kernel.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A second channel of a file, whose writes bypass the page cache. Used by one thread at a time. */
final class DirectWrites implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DirectWrites.class);

    private final Path file;
    private final @Nullable FileChannel channel;
    private boolean isRejected;

    /**
     * @param isDurable whether a write returns only when it is durable
     */
    DirectWrites(Path file, boolean isDurable) {
        this.file = file;
        channel = open(file, isDurable);
    }

    /** False if the operating system or the file system does not support them. */
    boolean areAvailable() {
        return channel != null && !isRejected;
    }

    /**
     * Writes whole blocks. Some file systems open a file for direct writes and then reject them, so
     * the caller writes what remains through the page cache, which fails too if the disk has
     * failed.
     *
     * @return the position after the last byte that was written
     * @throws IOException only for a lack of space
     */
    long write(ByteBuffer[] buffers, int count, long position) throws IOException {
        long at = position;
        try {
            for (int first = 0; channel != null && !isRejected && first < count; ) {
                if (!buffers[first].hasRemaining()) {
                    first++;
                } else if (first == count - 1) {
                    at += channel.write(buffers[first], at);
                } else {
                    // On some kernels, ext4 does not advance the position after a direct write.
                    at += channel.position(at).write(buffers, first, count - first);
                }
            }
        } catch (IOException e) {
            if (DiskFullException.isLackOfSpace(e)) {
                throw e;
            }
            isRejected = true;
            LOG.warn(
                    "a direct write to {} failed, so it is written through the page cache: {}",
                    file,
                    e.toString());
        }
        return at;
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
