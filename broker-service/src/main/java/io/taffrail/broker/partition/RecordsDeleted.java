package io.taffrail.broker.partition;

import io.taffrail.kernel.fault.Rejection;

/** The outcome of deleting records. */
public sealed interface RecordsDeleted {

    /** Every electable replica has this log start offset on disk. */
    record Done(long logStartOffset) implements RecordsDeleted {}

    /**
     * The deletion was not confirmed. After a timeout or a leader change, the records may still be
     * deleted.
     */
    record Failed(Rejection rejected) implements RecordsDeleted {}
}
