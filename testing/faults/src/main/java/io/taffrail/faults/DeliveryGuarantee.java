package io.taffrail.faults;

/** The documented delivery guarantee for a reader within a partition. */
enum DeliveryGuarantee {
    /** Every committed record once, in order. */
    EXACTLY_ONCE,
    /** Every stored record once, in order, including aborted ones. */
    UNCOMMITTED,
    /** Every committed record in order, but the reader may return to an earlier offset. */
    AT_LEAST_ONCE,
    /** As {@link #AT_LEAST_ONCE}, but records may be lost with a connection. */
    AUTO_COMMIT,
    /** Every committed record at least once, in order per key. */
    KEY_ORDER,
    /** As {@link #KEY_ORDER}, for the keys that have a target. */
    TARGETED,
    /** Every committed record at least once. */
    ANY_ORDER
}
