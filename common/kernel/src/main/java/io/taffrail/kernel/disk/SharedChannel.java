package io.taffrail.kernel.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/** The channel of a file that may be closed between uses to save descriptors. Thread-safe. */
@FunctionalInterface
public interface SharedChannel {
    /** Keeps the file open for one operation, until {@link #release}. */
    FileChannel acquire() throws IOException;

    default void release() {}

    /**
     * Keeps the file open while a socket transfers it, until {@link #unpin}.
     *
     * @return null if too many files are pinned
     */
    default @Nullable FileChannel tryPin() throws IOException {
        return acquire();
    }

    default void unpin() {
        release();
    }
}
