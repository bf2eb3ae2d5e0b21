package io.taffrail.broker.tier;

import io.taffrail.kernel.metadata.TierImage;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far a lookup by time has come: the tier's records before the offset are all older.
 *
 * @param entry the page or block to examine next; null for the index
 */
record TimeSearch(TierImage tier, long timestamp, long offset, @Nullable Extent entry) {

    static final Comparator<TimeSearch> BY_PROGRESS =
            Comparator.comparingLong(TimeSearch::offset).thenComparingInt(TimeSearch::depth);

    private int depth() {
        return entry == null ? 0 : entry.isPage() ? 1 : 2;
    }

    /** Continues at the next entry that has the timestamp, or else at the end offset. */
    TimeSearch into(List<Extent> entries, long endOffset) {
        for (Extent each : Extent.from(entries, offset)) {
            if (each.maxTimestamp() >= timestamp) {
                return new TimeSearch(tier, timestamp, Math.max(offset, each.startOffset()), each);
            }
        }
        return skipTo(endOffset);
    }

    TimeSearch skipTo(long nextOffset) {
        return new TimeSearch(tier, timestamp, nextOffset, null);
    }

    /**
     * Whether a lookup of that time would also get here. A relative time advances with each retry.
     */
    boolean leadsTo(TierImage in, long wanted) {
        return in.equals(tier)
                && timestamp <= wanted
                && (entry == null || wanted <= entry.maxTimestamp());
    }
}
