package io.taffrail.gateway.coordinator.transaction;

/** The state of a transaction, with the names and codes of Kafka's log and tools. */
public enum TransactionStatus {
    /** The producer is initialized, and has not started a transaction. */
    EMPTY(0, "Empty"),
    ONGOING(1, "Ongoing"),
    /** It is committed, and its markers are being written. */
    PREPARE_COMMIT(2, "PrepareCommit"),
    /** It is aborted, and its markers are being written. */
    PREPARE_ABORT(3, "PrepareAbort"),
    COMPLETE_COMMIT(4, "CompleteCommit"),
    COMPLETE_ABORT(5, "CompleteAbort");

    /**
     * A transient state that Kafka wrote before it aborted the transaction of a fenced producer.
     */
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

    /** Whether the outcome is decided, but not all markers are written. */
    public boolean isEnding() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    boolean isCommitted() {
        return this == PREPARE_COMMIT || this == COMPLETE_COMMIT;
    }

    /**
     * @throws IllegalArgumentException for a code that Kafka's log does not use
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
