package io.taffrail.kernel.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A file system, with the weak guarantees of real disks: bytes survive a power loss only after
 * {@link AppendFile#sync}, and a created, renamed or deleted name only after {@link #syncDirectory}
 * of its directory.
 */
public interface Disk {

    /**
     * A multiple of the page cache's largest unit. A truncation inside one zeroes the rest of it,
     * which a socket may still be sending.
     */
    long DELETION_STEP_BYTES = 4 << 20;

    /** Opens the file for reading and appending, creating it if necessary. */
    AppendFile open(Path file) throws IOException;

    boolean exists(Path path) throws IOException;

    /** The size in bytes of a file that exists. */
    long size(Path file) throws IOException;

    /** When the file was last written, in milliseconds since the epoch. */
    long lastModifiedMs(Path file) throws IOException;

    /** The names in the directory, sorted. */
    List<String> list(Path directory) throws IOException;

    /** Creates the directory and its missing parents; does nothing if it exists. */
    void createDirectories(Path directory) throws IOException;

    /** Removes a file or an empty directory; does nothing when it is missing. */
    void delete(Path path) throws IOException;

    /** The size of a file, or 0 if it has other names or cannot be truncated safely in steps. */
    default long exclusiveBytes(Path file) {
        return 0;
    }

    /**
     * Deletes a file that has no more readers, and frees its space in steps. A file system that
     * discards freed blocks would otherwise delay all other writes until it has discarded them all.
     */
    default void deleteGradually(Path file) throws IOException {
        long bytes = exclusiveBytes(file);
        if (bytes <= DELETION_STEP_BYTES) {
            delete(file);
            return;
        }
        try (AppendFile opened = open(file)) {
            delete(file);
            while (bytes > DELETION_STEP_BYTES) {
                bytes = shrink(opened, bytes);
            }
        } catch (IOException e) {
            // Opening or truncating can need descriptors or space that a plain deletion does not.
            delete(file);
        }
    }

    /** One step of {@link #deleteGradually}, which returns the new size. */
    default long shrink(AppendFile deleted, long sizeBytes) throws IOException {
        long left = (sizeBytes - 1) / DELETION_STEP_BYTES * DELETION_STEP_BYTES;
        deleted.truncate(left);
        return left;
    }

    /** Renames a file or directory, atomically replacing any file of that name. */
    void rename(Path from, Path to) throws IOException;

    /** Makes the names in this directory survive a power loss. */
    void syncDirectory(Path directory) throws IOException;

    /**
     * Takes the lock file for this process.
     *
     * @throws IOException when another process, or another node in this one, holds it
     */
    DirectoryLock lock(Path lockFile) throws IOException;

    /** Bytes that this process may still write to the disk that holds the path. */
    long usableBytes(Path path) throws IOException;

    /** The size of the disk that holds the path, or 0 if it is unknown. */
    long totalBytes(Path path) throws IOException;

    /** Whether two directories are known to take their space from one file system. */
    default boolean isSameVolume(Path first, Path second) {
        return false;
    }

    /** Whether writes to {@link #preallocate}d space in this directory never lack space. */
    default boolean canPreallocate(Path directory) {
        return false;
    }

    /**
     * Takes space for later appends, without changing the file's size. A truncation releases it.
     *
     * @return false if the space is not available; some of it may then be taken
     */
    default boolean preallocate(Path file, long position, long bytes) {
        return false;
    }

    /**
     * Whether a file takes much more space than it has bytes. XFS allocates ahead of appends, and
     * never returns that space if the file was once {@link #preallocate}d.
     */
    default boolean hasSpareSpace(Path file) {
        return false;
    }

    /** Returns the space beyond the end of a file, which must not be written meanwhile. */
    default void releasePreallocated(Path file) {}

    /** How many of these bytes, from the first on, are known to be readable without the disk. */
    default long cachedBytes(Path file, long position, int bytes) {
        return bytes;
    }

    /** Does the slow set-up of {@link #cachedBytes}, which finds nothing before that. */
    default void prepareCachedBytes() {}

    /** Reads exactly these bytes into the page cache. After false, an ordinary read must do it. */
    default boolean load(Path file, long position, int bytes) {
        return false;
    }

    /**
     * Writes these bytes from the page cache to the disk, so that a later sync has less to do.
     *
     * @return false if that is not supported or has failed, which a descriptor that was open
     *     meanwhile reports at its next sync
     */
    default boolean writeOut(Path file, long position, int bytes) {
        return false;
    }

    /** The operating system's file system. */
    static Disk real() {
        return new RealDisk();
    }

    /** Held until closed, or until the process ends. */
    interface DirectoryLock extends AutoCloseable {
        @Override
        void close() throws IOException;
    }
}
