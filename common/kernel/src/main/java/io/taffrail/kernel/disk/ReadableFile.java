package io.taffrail.kernel.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Bytes that any thread may read, in a file or in memory. */
public interface ReadableFile {

    Path path();

    /**
     * Fills the buffer from the position on.
     *
     * @return the number of bytes read, which is less than requested only at the end of the file; 0
     *     beyond it
     */
    int read(ByteBuffer target, long position) throws IOException;

    /** Exactly those bytes. The caller must not change them, because they need not be a copy. */
    default ByteBuffer bytes(long position, int sizeBytes) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sizeBytes);
        if (read(bytes, position) < sizeBytes) {
            throw new IOException(path() + " ends before byte " + (position + sizeBytes));
        }
        return bytes.flip();
    }

    /** The channel for zero-copy transfers, or null if there is no real file. */
    @Nullable SharedChannel channelOrNull();
}
