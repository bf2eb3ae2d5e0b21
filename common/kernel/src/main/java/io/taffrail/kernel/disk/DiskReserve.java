package io.taffrail.kernel.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * Files in {@code .reserve} that hold disk space which no other program can take. They are deleted
 * one at a time, because a program that keeps writing takes whatever is released. Separate files
 * also reserve inodes. Their content has no meaning, so they are never synced. Thread-safe.
 */
public final class DiskReserve {
    public static final String DIRECTORY = ".reserve";
    public static final long BYTES_MAX = 8 << 20;

    /** What a controller needs to start or to begin a term: a log segment, and its database. */
    public static final int CONTROLLER_HEADROOM_BYTES = 2 << 20;

    private static final int PARTS = 16;
    private static final int CHUNK_BYTES = 256 << 10;
    private static final long PROBE_BELOW_BYTES = 64 << 20;

    /** How much of the reserve an operation may use. */
    public enum Share {
        /** Routine writes, such as offset commits. */
        HALF,
        /** Startup, and operations that free space. */
        ALL
    }

    private final Disk disk;
    private final Path directory;
    private final int partBytes;
    private volatile int parts;

    /** Finds the reserve of a data directory. {@link #refill} creates it. */
    public DiskReserve(Disk disk, Path dataDirectory, long sizeBytes) throws IOException {
        this.disk = disk;
        this.directory = dataDirectory.resolve(DIRECTORY);
        this.partBytes = (int) (sizeBytes / PARTS);
        int found = 0;
        for (int i = 0; i < PARTS && partBytes > 0; i++) {
            // A power loss can leave empty files, and a larger disk has larger ones.
            if (found == i && disk.exists(part(i)) && disk.size(part(i)) >= partBytes) {
                found++;
            } else {
                disk.delete(part(i));
            }
        }
        parts = found;
    }

    public static DiskReserve ofController(Disk disk, Path dataDirectory) throws IOException {
        return new DiskReserve(
                disk, dataDirectory, Math.min(BYTES_MAX, disk.totalBytes(dataDirectory) / 8));
    }

    private Path part(int index) {
        return directory.resolve(Integer.toString(index));
    }

    public long missingBytes() {
        return (long) (PARTS - parts) * partBytes;
    }

    public boolean has(Share share) {
        return parts > (share == Share.ALL ? 0 : PARTS / 2);
    }

    /** Frees one part. False if the share is used up. */
    public synchronized boolean release(Share share) throws IOException {
        if (!has(share)) {
            return false;
        }
        disk.delete(part(parts - 1));
        parts = parts - 1;
        return true;
    }

    /**
     * Frees parts until a new file of that size fits. It writes one to find out, because the free
     * space that a nearly full file system reports can be wrong in either direction.
     */
    public synchronized boolean makeRoom(int bytes, Share share) throws IOException {
        // A disk with free bytes can still be out of inodes.
        boolean hasBytes = disk.usableBytes(directory.resolveSibling("")) >= PROBE_BELOW_BYTES;
        if (hasBytes && !disk.exists(directory)) {
            return true;
        }
        Path probe = directory.resolve("probe");
        while (!write(probe, hasBytes ? 0 : bytes)) {
            if (!release(share)) {
                return false;
            }
        }
        disk.delete(probe);
        return true;
    }

    /** Restores missing parts, but leaves the headroom of a controller on the same disk. */
    public synchronized void refill() throws IOException {
        long keptBytes = Math.min(2L * CONTROLLER_HEADROOM_BYTES, (long) PARTS * partBytes);
        while (missingBytes() > 0
                && disk.usableBytes(directory.resolveSibling("")) >= keptBytes + partBytes
                && write(part(parts), partBytes)) {
            parts = parts + 1;
        }
    }

    private boolean write(Path path, int bytes) throws IOException {
        // Zeros take no space on a file system that compresses.
        var noise = new SplittableRandom(path.toString().hashCode());
        var chunk = new byte[Math.min(bytes, CHUNK_BYTES)];
        try {
            disk.createDirectories(directory);
            try (AppendFile file = disk.open(path)) {
                for (int left = bytes; left > 0; left -= chunk.length) {
                    noise.nextBytes(chunk);
                    file.append(ByteBuffer.wrap(chunk, 0, Math.min(left, chunk.length)));
                }
            }
            return true;
        } catch (DiskFullException e) {
            disk.delete(path);
            return false;
        }
    }
}
