package io.taffrail.kernel.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A file that grows at its end. One thread appends and truncates; any thread reads and syncs. */
public interface AppendFile extends ReadableFile, Closeable {

    /** The unit of {@link #overwriteDurably}. */
    int BLOCK_BYTES = 4096;

    /** Zeros in memory from which a disk can write directly. */
    static ByteBuffer alignedBuffer(int bytes) {
        return ByteBuffer.allocateDirect(bytes + BLOCK_BYTES)
                .alignedSlice(BLOCK_BYTES)
                .slice(0, bytes);
    }

    /**
     * Appends all remaining bytes of the first {@code count} buffers, in few system calls. After a
     * failure, some bytes may have been written; the caller must truncate to the last known good
     * size.
     *
     * @throws DiskFullException if there is no space; the file is otherwise healthy
     */
    void append(ByteBuffer[] buffers, int count) throws IOException;

    /** Writes all remaining bytes of the buffer at the end. */
    default void append(ByteBuffer buffer) throws IOException {
        append(new ByteBuffer[] {buffer}, 1);
    }

    /**
     * Like {@link #append}, but whole blocks may bypass the page cache. Each byte's address must
     * have the same offset in its block as its position in the file, and the buffers must meet at
     * block boundaries. The file must still have the name under which it was opened.
     */
    default void appendUncached(ByteBuffer[] buffers, int count) throws IOException {
        append(buffers, count);
    }

    /** Closes the additional descriptor that {@link #appendUncached} may have opened. */
    default void closeUncached() throws IOException {}

    /**
     * Overwrites existing bytes with the buffer's remaining bytes. In a log, only damaged batches
     * are replaced this way, because nothing else in it ever changes.
     *
     * @throws DiskFullException if there is no space, as on a copy-on-write file system
     */
    void overwrite(ByteBuffer bytes, long position) throws IOException;

    /**
     * Overwrites whole blocks durably, in one system call where possible. The buffer should be
     * direct and block-aligned. Earlier writes must have been synced.
     */
    default void overwriteDurably(ByteBuffer blocks, long position) throws IOException {
        overwrite(blocks, position);
        sync();
    }

    /**
     * @throws DiskFullException on a copy-on-write file system without space for the last block
     */
    void truncate(long sizeBytes) throws IOException;

    /**
     * Makes the bytes survive a power loss. After one failure, later syncs of the file must not be
     * trusted.
     */
    void sync() throws IOException;

    long size() throws IOException;
}
