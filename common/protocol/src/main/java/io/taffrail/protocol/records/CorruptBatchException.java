package io.taffrail.protocol.records;

/** The bytes of a batch contradict themselves; the message says where. */
public final class CorruptBatchException extends Exception {
    private static final long serialVersionUID = 1L;

    public CorruptBatchException(String message) {
        super(message);
    }

    CorruptBatchException(String message, Throwable cause) {
        super(message, cause);
    }

    static CorruptBatchException tooLarge(String what, long sizeBytes, int bytesMax) {
        return new CorruptBatchException(
                ("%s decompresses to %d bytes, but the broker's heap allows %d: increase TAFFRAIL_HEAP, or"
                                + " send smaller records and batches")
                        .formatted(what, sizeBytes, bytesMax));
    }
}
