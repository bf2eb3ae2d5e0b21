package io.taffrail.gateway.keys;

import io.taffrail.gateway.keys.IndexSpace.Block;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Memory-mapped temporary files for key indexes. They are unlinked, so a crash leaves nothing
 * behind. Thread-safe.
 */
public final class IndexFiles implements IndexSpace.Store {

    private static final Logger LOG = LoggerFactory.getLogger(IndexFiles.class);
    private static final Cleaner CLEANER = Cleaner.create();

    /** Partition logs may be on the same disk. */
    private static final long FREE_BYTES_MIN = 512L << 20;

    private final Path directory;
    private final long bytesMax;
    private final AtomicLong mappedBytes = new AtomicLong();
    private final AtomicLong sinceCollection = new AtomicLong();

    private IndexFiles(Path directory, long bytesMax) {
        this.directory = directory;
        this.bytesMax = bytesMax;
    }

    /** Null when the directory is not writable. */
    public static @Nullable IndexFiles in(Path directory, long bytesMax) {
        try {
            Files.createDirectories(directory);
            Files.delete(Files.createTempFile(directory, "taffrail-", ".index"));
            return new IndexFiles(directory, bytesMax);
        } catch (IOException e) {
            LOG.warn(
                    "key indexes are limited to the heap, because taffrail.gateway.index-dir {} is not writable: {}",
                    directory,
                    e.toString());
            return null;
        }
    }

    @Override
    public @Nullable Block allocate(long bytes) {
        if (sinceCollection.addAndGet(bytes) > bytesMax / 4
                && mappedBytes.get() + bytes > bytesMax) {
            sinceCollection.set(0);
            // Like direct buffers, the files of closed tables are freed by garbage collection.
            System.gc();
        }
        try {
            return Files.getFileStore(directory).getUsableSpace() - bytes < FREE_BYTES_MIN
                    ? null
                    : map(bytes);
        } catch (IOException e) {
            LOG.warn(
                    "cannot create an index of {} bytes in {}: {}", bytes, directory, e.toString());
            return null;
        }
    }

    private Block map(long bytes) throws IOException {
        Path file = Files.createTempFile(directory, "taffrail-", ".index");
        try (var channel =
                FileChannel.open(
                        file,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE)) {
            // Allocate the blocks now: on a full disk, writing to a sparse mapping causes a fault
            // instead of an exception.
            ByteBuffer zeros = ByteBuffer.allocate(64 * 1024);
            for (long left = bytes; left > 0; ) {
                left -= channel.write(zeros.clear().limit((int) Math.min(left, zeros.capacity())));
            }
            @SuppressWarnings("MustBeClosedChecker") // The block closes it.
            Arena arena = Arena.ofShared();
            MemorySegment memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena);
            mappedBytes.addAndGet(bytes);
            Cleaner.Cleanable unmap =
                    CLEANER.register(
                            memory,
                            () -> {
                                arena.close();
                                mappedBytes.addAndGet(-bytes);
                            });
            return new Block(memory, unmap::clean);
        }
    }
}
