package io.taffrail.broker.queue;

/** What a request does if the group has no state in the partition. */
public enum Creation {
    NONE,
    /** Starts at the end, unless share.auto.offset.reset is set. */
    LATEST,
    /** Starts at the first record, unless share.auto.offset.reset is set. */
    EARLIEST
}
