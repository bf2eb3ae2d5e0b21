package io.taffrail.gateway.lag;

import io.taffrail.gateway.clusterclient.TopicPartition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far one group is behind in one partition. The APIs, metrics, dashboard and alerts all use
 * this definition.
 *
 * <p>Lag starts at the first record that the group can still read. Without a commit the position is
 * unknown, because auto.offset.reset is a client setting: the count covers the whole log, and there
 * is no age.
 *
 * @param committed the group's offset, or null if it has none
 * @param endOffset the last stable offset
 * @param nextOffset the log has no unread record before it
 * @param firstUnreadMs the timestamp of the first unread record; null if there is none, or it is
 *     unknown
 */
public record Lag(
        TopicPartition partition,
        @Nullable Long committed,
        long startOffset,
        long endOffset,
        long nextOffset,
        @Nullable Long firstUnreadMs) {

    /** An upper limit, because markers and gaps after the first unread record have offsets too. */
    public long records() {
        return Math.max(0, endOffset - nextOffset);
    }

    /** How many offsets were deleted before the group had read them. */
    public long lost() {
        return committed == null ? 0 : Math.max(0, startOffset - committed);
    }

    /** The age of the first unread record: 0 if there is none, null if it is unknown. */
    public @Nullable Double seconds(long nowMs) {
        if (records() == 0) {
            return 0.0;
        }
        return firstUnreadMs == null ? null : Math.max(0, nowMs - firstUnreadMs) / 1000.0;
    }

    /** Whether the log could not be read at the group's committed offset. */
    public boolean isUnmeasured() {
        return committed != null && records() > 0 && firstUnreadMs == null;
    }

    /**
     * The highest known age in seconds, or null if it is unknown whether there is any lag.
     *
     * @param isComplete false if a partition is missing because it is unavailable
     */
    public static @Nullable Double longest(List<Lag> lags, boolean isComplete, long nowMs) {
        long oldestMs = nowMs;
        boolean isMeasured = isComplete;
        boolean hasCommit = false;
        boolean hasRecords = false;
        for (Lag lag : lags) {
            if (lag.records() > 0 && lag.firstUnreadMs != null) {
                oldestMs = Math.min(oldestMs, lag.firstUnreadMs);
            }
            isMeasured &= !lag.isUnmeasured();
            hasCommit |= lag.committed != null;
            hasRecords |= lag.records() > 0;
        }
        if (oldestMs < nowMs) {
            return (nowMs - oldestMs) / 1000.0;
        }
        boolean isCaughtUp = isMeasured && (hasCommit || !hasRecords);
        return isCaughtUp ? 0.0 : null;
    }

    Lag startingAt(long offset, @Nullable Long timeMs) {
        return new Lag(partition, committed, startOffset, endOffset, offset, timeMs);
    }
}
