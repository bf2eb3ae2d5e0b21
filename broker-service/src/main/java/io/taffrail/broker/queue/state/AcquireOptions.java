package io.taffrail.broker.queue.state;

import org.jspecify.annotations.Nullable;

/**
 * The limits and options of a fetch.
 *
 * @param isStrict whether {@code recordsMax} applies even within a batch
 * @param lockMs negative for the group's setting
 * @param worker null unless the fetch belongs to the session of a gateway's worker
 */
public record AcquireOptions(
        String holder,
        int recordsMax,
        boolean isStrict,
        int bytesMax,
        long lockMs,
        @Nullable WorkerLocks worker) {

    public AcquireOptions(
            String holder, int recordsMax, boolean isStrict, int bytesMax, long lockMs) {
        this(holder, recordsMax, isStrict, bytesMax, lockMs, null);
    }

    /** The same fetch with a strict limit. */
    public AcquireOptions limitedTo(int records) {
        return new AcquireOptions(
                holder, Math.min(records, recordsMax), true, bytesMax, lockMs, worker);
    }
}
