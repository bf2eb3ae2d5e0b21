package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.lag.Lag;
import io.taffrail.kernel.runtime.Moment;
import org.jspecify.annotations.Nullable;

/**
 * The consume and produce rates of a group's partition, from the offsets of several snapshots.
 * Immutable. Times in milliseconds are monotonic.
 *
 * @param from the start of the rate window, 30 to 60 seconds before {@code last}
 * @param next replaces {@code from} when it is old enough
 * @param stillSince since when nothing was committed although there were records to read
 * @param hasUnread whether records are known to be unread. Without a commit, only records that
 *     arrive while the partition is assigned count
 * @param busyUntilMs when the next commit of a consumer that works through a backlog here is
 *     overdue
 */
record PartitionRates(
        Mark from, Mark next, Mark last, Moment stillSince, boolean hasUnread, long busyUntilMs) {

    /** Consumers commit every 5 seconds by default. */
    private static final long WINDOW_MS = 30_000;

    private static final long WINDOW_MS_MIN = 10_000;

    /** A consumer may need this long to process one batch. */
    private static final long STUCK_MS = 60_000;

    /** Twice the default of {@code max.poll.interval.ms}. */
    private static final long BUSY_MS_MAX = 600_000;

    record Mark(long nextOffset, long endOffset, boolean isAssigned, boolean isBehind, long atMs) {}

    /**
     * @param before the value in the previous snapshot; null in the first
     */
    static PartitionRates of(
            @Nullable PartitionRates before, Lag lag, boolean isAssigned, Moment at) {
        long nowMs = at.stopwatchMs();
        Double lagS = lag.seconds(at.wallMs());
        boolean isBehind = lagS == null || lagS >= GroupFindings.LAG_S_MIN;
        var now = new Mark(lag.nextOffset(), lag.endOffset(), isAssigned, isBehind, nowMs);
        boolean hasArrivals =
                isAssigned
                        && before != null
                        && before.last.isAssigned
                        && (before.hasUnread || now.endOffset > before.last.endOffset);
        boolean hasUnread = lag.records() > 0 && (lag.committed() != null || hasArrivals);
        if (before == null) {
            return new PartitionRates(now, now, now, at, hasUnread, Long.MIN_VALUE);
        }
        boolean isDue = nowMs - before.next.atMs >= WINDOW_MS;
        boolean hasMoved = now.nextOffset != before.last.nextOffset;
        long busyMs = Math.clamp(2 * at.msSince(before.stillSince), STUCK_MS, BUSY_MS_MAX);
        return new PartitionRates(
                isDue ? before.next : before.from,
                isDue ? now : before.next,
                now,
                hasMoved || !hasUnread ? at : before.stillSince,
                hasUnread,
                hasMoved && before.last.isBehind ? nowMs + busyMs : before.busyUntilMs);
    }

    /** Whether the window is long enough for the rates to be known. */
    boolean isMeasured() {
        return last.atMs - from.atMs >= WINDOW_MS_MIN;
    }

    double readPerS() {
        return perSecond(last.nextOffset - from.nextOffset);
    }

    double writtenPerS() {
        return perSecond(last.endOffset - from.endOffset);
    }

    private double perSecond(long offsets) {
        return isMeasured() ? Math.max(0, offsets) * 1_000.0 / (last.atMs - from.atMs) : 0;
    }

    boolean isBusy() {
        return last.atMs < busyUntilMs;
    }

    boolean isStill() {
        return last.atMs - stillSince.stopwatchMs() >= WINDOW_MS_MIN;
    }

    boolean isStuck() {
        return last.atMs - stillSince.stopwatchMs() >= STUCK_MS;
    }
}
