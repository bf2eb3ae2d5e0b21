package io.taffrail.gateway.coordinator;

/**
 * How a request would add to a coordinator's memory.
 *
 * @param isMember whether it adds a member to an existing group. These are rejected last, so that
 *     consumers can restart while abandoned offsets fill the memory
 * @param unwrittenBytes what is kept although no entry of the log accounts for it yet
 * @param unwrittenMs for how long that may be kept
 */
public record Growth(boolean isMember, long unwrittenBytes, long unwrittenMs) {

    /** A new group, offset or transactional id, which is written at once. */
    public static final Growth ENTRY = new Growth(false, 0, 0);
}
