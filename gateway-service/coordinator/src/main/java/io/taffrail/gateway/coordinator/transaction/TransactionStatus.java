package io.taffrail.gateway.coordinator.transaction;

/** Where a transaction is, by the names and numbers that Kafka's log and tools have for it. */
public enum TransactionStatus {
    /** The producer has begun, and no transaction yet. */
    EMPTY(0, "Empty"),
    ONGOING(1, "Ongoing"),
    /** It is committed, and markers are on their way. */
    PREPARE_COMMIT(2, "PrepareCommit"),
    /** It is aborted, and markers are on their way. */
    PREPARE_ABORT(3, "PrepareAbort"),
    COMPLETE_COMMIT(4, "CompleteCommit"),
    COMPLETE_ABORT(5, "CompleteAbort");

    /** What Kafka wrote for a moment before it aborted a transaction of a fenced producer. */
    private static final int PREPARE_EPOCH_FENCE = 7;

    private final int code;
    private final String wireName;

    TransactionStatus(int code, String wireName) {
        this.code = code;
        this.wireName = wireName;
    }

    public byte code() {
        return (byte) code;
    }

    public String wireName() {
        return wireName;
    }

    /** Whether the outcome is decided, and not yet in every partition. */
    public boolean isEnding() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    boolean isCommitted() {
        return this == PREPARE_COMMIT || this == COMPLETE_COMMIT;
    }

    /**
     * @throws IllegalArgumentException for a number that Kafka's log does not have
     */
    public static TransactionStatus of(int code) {
        for (TransactionStatus status : values()) {
            if (status.code == code) {
                return status;
            }
        }
        if (code == PREPARE_EPOCH_FENCE) {
            return PREPARE_ABORT;
        }
        throw new IllegalArgumentException("unknown transaction status " + code);
    }
}
