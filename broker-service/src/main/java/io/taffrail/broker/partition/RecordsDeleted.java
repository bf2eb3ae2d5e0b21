package io.taffrail.broker.partition;

import io.taffrail.kernel.fault.Rejected;

/** The outcome of deleting records. */
public sealed interface RecordsDeleted {

    /** Every replica that can be elected has this log start offset on disk. */
    record Done(long logStartOffset) implements RecordsDeleted {}

    /** After a timeout or a change of leader the records may be deleted all the same. */
    record Not(Rejected rejected) implements RecordsDeleted {}
}
