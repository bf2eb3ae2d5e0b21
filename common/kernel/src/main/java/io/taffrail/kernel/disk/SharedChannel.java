package io.taffrail.kernel.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import org.jspecify.annotations.Nullable;

/**
 * A file that may be closed between uses to save descriptors, and whose newest bytes may still be
 * in memory. Thread-safe.
 */
public interface SharedChannel {

    /** For a channel that stays open. */
    static SharedChannel of(FileChannel channel) {
        return new OpenChannel(channel);
    }

    /** See {@link AppendFile#read}. */
    int read(ByteBuffer target, long position) throws IOException;

    /**
     * Writes as many of these bytes as the target takes without waiting.
     *
     * @throws IOException if the file ends before them
     */
    long transferTo(long position, long bytes, WritableByteChannel target) throws IOException;

    /**
     * Keeps the file open while a socket transfers it, until {@link #unpin}.
     *
     * @return null if too many files are pinned, or some of these bytes are in memory
     */
    @Nullable FileChannel tryPin(long position, long bytes) throws IOException;

    void unpin();
}
