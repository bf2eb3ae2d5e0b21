package io.taffrail.kernel.disk;

import java.io.IOException;
import java.nio.file.Path;

/**
 * There is no space or no file descriptor left. This is distinct from other failures because the
 * disk is healthy and the operation can be retried.
 */
public final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final String NO_DESCRIPTOR = "no file descriptor left";

    public DiskFullException(String message, Throwable cause) {
        super(message, cause);
    }

    public DiskFullException(String message) {
        super(message);
    }

    /**
     * Matches the message, because the JDK provides the operating system's text but no error
     * number.
     */
    public static boolean isLackOfSpace(IOException e) {
        String message = String.valueOf(e.getMessage());
        return e instanceof DiskFullException
                || message.contains("No space left")
                || message.contains("quota exceeded");
    }

    public static DiskFullException ofDescriptors(Path path, Throwable cause) {
        return new DiskFullException(
                NO_DESCRIPTOR + " to open " + path + ": increase the limit (ulimit -n)", cause);
    }

    /** Whether the process has run out of file descriptors, not the disk out of space. */
    public boolean isOutOfDescriptors() {
        return String.valueOf(getMessage()).startsWith(NO_DESCRIPTOR);
    }
}
