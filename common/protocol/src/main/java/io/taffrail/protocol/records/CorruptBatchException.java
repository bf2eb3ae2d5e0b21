package io.taffrail.protocol.records;

/**
 * A batch cannot be read, because it is malformed, exceeds a limit, or its codec cannot be loaded.
 */
public final class CorruptBatchException extends Exception {
    private static final long serialVersionUID = 1L;

    private enum Kind {
        MALFORMED,
        TOO_LARGE,
        CODEC_MISSING
    }

    private final Kind kind;

    public CorruptBatchException(String message) {
        this(message, Kind.MALFORMED);
    }

    CorruptBatchException(String message, Throwable cause) {
        super(message, cause);
        this.kind = Kind.MALFORMED;
    }

    private CorruptBatchException(String message, Kind kind) {
        super(message);
        this.kind = kind;
    }

    /** Whether only a limit is exceeded, so that the batch may be intact. */
    public boolean isTooLarge() {
        return kind == Kind.TOO_LARGE;
    }

    /** Whether this process cannot load the codec's library, which says nothing about the batch. */
    public boolean isCodecMissing() {
        return kind == Kind.CODEC_MISSING;
    }

    static CorruptBatchException codecMissing(String message) {
        return new CorruptBatchException(message, Kind.CODEC_MISSING);
    }

    static CorruptBatchException tooLarge(String message) {
        return new CorruptBatchException(message, Kind.TOO_LARGE);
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
