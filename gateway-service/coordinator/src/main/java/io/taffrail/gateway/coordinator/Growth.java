package io.taffrail.gateway.coordinator;

/**
 * How a request would add to a coordinator's memory.
 *
 * @param isOfExisting whether it belongs to a group with members, or to a known transactional id.
 *     These are rejected last, so that clients can restart while abandoned offsets fill the memory
 * @param bytes the approximate size, if it can be large
 */
public record Growth(boolean isOfExisting, long bytes) {

    /** A new group, offset or transactional id. */
    public static final Growth ENTRY = new Growth(false, 0);
}
