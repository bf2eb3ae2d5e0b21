package io.taffrail.broker.storage.validation;

/** The source of a batch, which determines what it may contain. */
public enum AppendOrigin {
    /** A producer: one batch, no control records, sequences checked. */
    CLIENT,
    /**
     * A transactional producer with a new epoch per transaction (KIP-890). If the log does not know
     * the producer, it must start at sequence 0.
     */
    NEXT_EPOCH_CLIENT,
    /** A producer whose coordinator has confirmed that the partition is part of its transaction. */
    CONFIRMED_CLIENT,
    /** A coordinator on a gateway: one batch, fenced by the leader epoch in its header. */
    COORDINATOR,
    /** A transaction coordinator that ends a transaction: one control batch. */
    MARKER,
    /**
     * A marker with the producer's next epoch (KIP-890), which distinguishes a late duplicate from
     * the end of the next transaction.
     */
    NEXT_EPOCH_MARKER,
    /** A restore or a mirror: any number of batches that keep their offsets. */
    RESTORE;

    public boolean isClient() {
        return this == CLIENT || this == NEXT_EPOCH_CLIENT || this == CONFIRMED_CLIENT;
    }

    /**
     * Whether the topic's {@code RecordCheck} must still be applied. A confirmed batch passed it
     * before the confirmation.
     */
    public boolean isUnchecked() {
        return this == CLIENT || this == NEXT_EPOCH_CLIENT;
    }

    public boolean isMarker() {
        return this == MARKER || this == NEXT_EPOCH_MARKER;
    }
}
