package io.taffrail.protocol.records;

/** A batch cannot be read, because it is malformed or exceeds a limit. */
public final class CorruptBatchException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean isTooLarge;

    public CorruptBatchException(String message) {
        this(message, false);
    }

    CorruptBatchException(String message, Throwable cause) {
        super(message, cause);
        this.isTooLarge = false;
    }

    private CorruptBatchException(String message, boolean isTooLarge) {
        super(message);
        this.isTooLarge = isTooLarge;
    }

    /** Whether only a limit is exceeded, so that the batch may be intact. */
    public boolean isTooLarge() {
        return isTooLarge;
    }

    static CorruptBatchException tooLarge(String message) {
        return new CorruptBatchException(message, true);
    }

    static CorruptBatchException tooLarge(String what, long sizeBytes, int bytesMax) {
        return tooLarge(
                ("%s decompresses to %d bytes, but the broker's heap allows %d: increase TAFFRAIL_HEAP, or"
                                + " send smaller records and batches")
                        .formatted(what, sizeBytes, bytesMax));
    }

    static CorruptBatchException batchTooLarge(long bytesMax) {
        return tooLarge(
                "the batch decompresses to more than %d bytes: send smaller batches"
                        .formatted(bytesMax));
    }
}
