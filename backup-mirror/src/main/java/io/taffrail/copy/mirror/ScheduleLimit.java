package io.taffrail.copy.mirror;

import io.taffrail.kernel.runtime.Moment;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How far a schedule may be copied. A tombstone that preceded its delivered record would lose that
 * record in a forced promotion, so a schedule stays behind its topic. Pure.
 */
final class ScheduleLimit {

    private long endOffset;
    private long nextEndOffset;

    /** When the source had the next end offset, or null if that is not beyond the limit. */
    private @Nullable Moment seen;

    /** The source had this last stable offset before that time. */
    void onSourceEnd(long stableOffset, Moment now) {
        if (seen == null && stableOffset > endOffset) {
            nextEndOffset = stableOffset;
            seen = now;
        }
    }

    /**
     * @param hasReached whether the topic's copy has all records as of a time
     */
    long endOffset(Predicate<Moment> hasReached) {
        if (seen != null && hasReached.test(seen)) {
            endOffset = nextEndOffset;
            seen = null;
        }
        return endOffset;
    }
}
