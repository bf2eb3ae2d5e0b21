package io.taffrail.broker.storage;

import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Previously synced bytes are corrupt. They are never served, and are rewritten if another replica
 * has them ({@code SegmentRepair}).
 */
public final class DamagedLogException extends IOException {
    private static final long serialVersionUID = 1L;

    private final long segmentBaseOffset;

    public DamagedLogException(Path file, long position, long offset, String what) {
        this(file, "at byte " + position + ", where offset " + offset + " is expected: " + what);
    }

    public DamagedLogException(Path file, long position, String what) {
        this(file, "at byte " + position + ": " + what);
    }

    private DamagedLogException(Path file, String what) {
        super(file + " is damaged " + what);
        String name = String.valueOf(file.getFileName());
        this.segmentBaseOffset = LogFiles.offsetOf(name, LogFiles.LOG);
    }

    /** The base offset of the damaged segment, or -1 if its file has been removed. */
    public long segmentBaseOffset() {
        return segmentBaseOffset;
    }

    /** A library that cannot be loaded is no reason to repair the log. */
    public static IOException unlessCodecMissing(
            Path file, long position, long offset, CorruptBatchException cause) {
        String message = String.valueOf(cause.getMessage());
        return cause.isCodecMissing()
                ? new IOException(message, cause)
                : new DamagedLogException(file, position, offset, message);
    }
}
