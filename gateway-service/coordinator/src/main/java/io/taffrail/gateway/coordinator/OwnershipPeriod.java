package io.taffrail.gateway.coordinator;

import org.jspecify.annotations.Nullable;

/**
 * An uninterrupted period in which one gateway owns a coordinator partition. It starts when the log
 * knows the new owner, because the previous owner can write until then.
 *
 * <p>A request can remain in the socket of a paused gateway while the partition moves to another
 * gateway and back. Its sender abandoned it long ago, and has had later requests acknowledged
 * elsewhere. No epoch in the request reveals this, because the member is the same. An
 * order-dependent request is therefore accepted only if its connection shows that it was sent
 * within this period.
 *
 * @param isFirst whether the partition had no previous owner, so that no request can have been
 *     overtaken
 */
record OwnershipPeriod(long sinceNs, boolean isFirst) {

    /**
     * Whether a request may have been sent before this period, and overtaken since.
     *
     * @param sentAfterNs the earliest time at which it can have been sent, on the monotonic clock;
     *     null if order does not matter
     */
    boolean mayBeOvertaken(@Nullable Long sentAfterNs) {
        return sentAfterNs != null && !isFirst && sentAfterNs - sinceNs < 0;
    }
}
