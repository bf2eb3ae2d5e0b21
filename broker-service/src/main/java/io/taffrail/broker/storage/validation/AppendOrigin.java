package io.taffrail.broker.storage.validation;

/** Where a batch comes from, which decides what it may contain. */
public enum AppendOrigin {
    /** A producer: one batch, no control records, sequences checked. */
    CLIENT,
    /**
     * The same in a transaction, with a new epoch for each (KIP-890): one that the log does not
     * know starts at sequence 0.
     */
    NEXT_EPOCH_CLIENT,
    /**
     * The same, where the coordinator has confirmed that the partition is a part of the producer's
     * transaction.
     */
    CONFIRMED_CLIENT,
    /** A coordinator on a gateway: one batch, fenced by the leader epoch in its header. */
    COORDINATOR,
    /** The coordinator of a transaction, which ends it: one control batch. */
    MARKER,
    /**
     * The same in the epoch that the producer goes on with (KIP-890), by which a late duplicate is
     * known from the end of the next transaction.
     */
    NEXT_EPOCH_MARKER;

    public boolean isClient() {
        return this == CLIENT || this == NEXT_EPOCH_CLIENT || this == CONFIRMED_CLIENT;
    }

    /**
     * Whether the topic's {@code RecordCheck} is still to be asked. It was asked before the
     * coordinator has confirmed a batch.
     */
    public boolean isUnchecked() {
        return this == CLIENT || this == NEXT_EPOCH_CLIENT;
    }

    public boolean isMarker() {
        return this == MARKER || this == NEXT_EPOCH_MARKER;
    }
}
