package io.taffrail.kernel.metadata;

import java.util.List;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * When the metadata last changed, and the latest periods in which it did not. A restored copy has
 * such a period from its backup to its restore, however much it has grown since. A node that saw a
 * change within that period therefore knows a different history.
 *
 * @param lastMs the latest time of an entry with events; 0 before the first
 * @param pauses the start and the end of each period, oldest first
 */
public record EntryTimes(long lastMs, PVector<Long> pauses) {

    static final EntryTimes NONE = new EntryTimes(0, TreePVector.empty());

    /** Restoring a controller always takes longer than this. */
    private static final long PAUSE_MS_MIN = 1_000;

    private static final int PAUSES_MAX = 2_000;

    public static EntryTimes of(long lastMs, List<Long> pauses) {
        return new EntryTimes(lastMs, TreePVector.from(pauses));
    }

    EntryTimes after(long timeMs) {
        if (lastMs == 0 || timeMs - lastMs < PAUSE_MS_MIN) {
            return new EntryTimes(Math.max(lastMs, timeMs), pauses);
        }
        PVector<Long> kept = isFull() ? pauses.minus(0).minus(0) : pauses;
        return new EntryTimes(timeMs, kept.plus(lastMs).plus(timeMs));
    }

    /** Whether this history certainly had no change at that time. */
    public boolean lacks(long timeMs) {
        for (int i = 0; i + 1 < pauses.size(); i += 2) {
            if (pauses.get(i) < timeMs && timeMs < pauses.get(i + 1)) {
                return true;
            }
        }
        return lastMs > 0 && timeMs > lastMs;
    }

    /** Whether {@link #lacks} reaches back that far. */
    public boolean covers(long timeMs) {
        return !isFull() || timeMs >= pauses.getFirst();
    }

    private boolean isFull() {
        return pauses.size() >= 2 * PAUSES_MAX;
    }
}
