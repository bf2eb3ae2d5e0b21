package io.taffrail.broker.replication;

/**
 * The leader's record of one follower: how far its log is durable, and when it was last caught up.
 * A follower that has all records is in sync regardless of when it last fetched, because there was
 * nothing to fetch. The controller decides whether it is alive.
 */
final class FollowerProgress {

    /** The follower has not fetched yet in this epoch. */
    static final long UNKNOWN = -1;

    /** Far before any clock reading, yet small enough that differences do not overflow. */
    private static final long LONG_AGO_MS = Long.MIN_VALUE / 2;

    private long nodeEpoch = UNKNOWN;
    private long durableEndOffset = UNKNOWN;
    private long durableStartOffset;
    private long caughtUpMs;
    private long fetchedMs;
    private long leaderEndWhenFetched = UNKNOWN;

    /**
     * An earlier end offset of the leader's log that the follower has yet to reach, and its time.
     */
    private long goalOffset = UNKNOWN;

    private long goalMs;
    private boolean isRemoved;
    private boolean wasRemovedWhileActive;

    /**
     * @param caughtUpMs when it is assumed to have been caught up: the current time for an ISR
     *     member, which gives it time for its first fetch
     */
    FollowerProgress(long caughtUpMs) {
        this.caughtUpMs = caughtUpMs;
    }

    /** The node epoch of the last fetch, or {@link #UNKNOWN}. */
    long nodeEpoch() {
        return nodeEpoch;
    }

    /** Everything before this offset is on the follower's disk; {@link #UNKNOWN} before a fetch. */
    long durableEndOffset() {
        return durableEndOffset;
    }

    /** The log start offset on the follower's disk; 0 before a fetch. */
    long durableStartOffset() {
        return durableStartOffset;
    }

    /**
     * Records a fetch, which implies that all records before its offset are on the follower's disk.
     *
     * @return false if the fetch is from an earlier incarnation and was ignored
     */
    boolean onFetch(
            long ofNodeEpoch,
            long fetchOffset,
            long startOffset,
            long leaderEndOffset,
            long nowMs) {
        if (ofNodeEpoch < nodeEpoch) {
            return false;
        }
        if (fetchOffset >= leaderEndOffset) {
            caughtUpMs = nowMs;
        } else if (leaderEndWhenFetched != UNKNOWN && fetchOffset >= leaderEndWhenFetched) {
            // It has reached the leader's end offset as of its previous fetch. Under load it never
            // reaches the current one.
            caughtUpMs = Math.max(caughtUpMs, fetchedMs);
        }
        // Under heavy writes, a follower stays several fetches behind, but only for a short time.
        if (fetchOffset >= goalOffset) {
            caughtUpMs = goalOffset == UNKNOWN ? caughtUpMs : Math.max(caughtUpMs, goalMs);
            goalOffset = leaderEndOffset;
            goalMs = nowMs;
        }
        isRemoved = false;
        wasRemovedWhileActive = false;
        nodeEpoch = ofNodeEpoch;
        durableEndOffset = fetchOffset;
        durableStartOffset = Math.max(0, startOffset);
        fetchedMs = nowMs;
        leaderEndWhenFetched = leaderEndOffset;
        return true;
    }

    /**
     * Called when the leader's log grows past that offset: a follower that had reached it was
     * caught up until now.
     */
    void onLeaderGrows(long endOffsetBefore, long nowMs) {
        if (durableEndOffset >= endOffsetBefore && !isRemoved) {
            caughtUpMs = nowMs;
        }
    }

    /**
     * Called when the follower is removed from the ISR and may be dead. Its position counts as
     * caught up only until the log grows; after that, only new fetches count.
     */
    void onRemoved() {
        isRemoved = true;
        caughtUpMs = LONG_AGO_MS;
        leaderEndWhenFetched = UNKNOWN;
        goalOffset = UNKNOWN;
    }

    /**
     * The follower may have reported its log as unavailable. After a second removal without a
     * fetch, its last position is discarded: on an idle partition it would join and leave the ISR
     * endlessly. A single removal may be a short fencing, after which a waiting fetch is not
     * repeated.
     */
    void onRemovedWhileActive() {
        if (wasRemovedWhileActive) {
            durableEndOffset = UNKNOWN;
        }
        wasRemovedWhileActive = true;
    }

    /** The time since it was last caught up; 0 if it is, -1 if unknown. */
    long behindMs(long leaderEndOffset, long nowMs) {
        if (durableEndOffset >= leaderEndOffset) {
            return 0;
        }
        return caughtUpMs == LONG_AGO_MS ? UNKNOWN : Math.max(0, nowMs - caughtUpMs);
    }

    /** Whether it lacks records, and has fetched or been caught up within that time. */
    boolean isCopying(long leaderEndOffset, long nowMs, long silenceMaxMs) {
        return durableEndOffset < leaderEndOffset
                && nowMs - Math.max(fetchedMs, caughtUpMs) <= silenceMaxMs;
    }

    /** How long it had been behind at its last fetch. */
    long fetchLagMs() {
        return fetchedMs - caughtUpMs;
    }

    /** Whether it has been caught up within the given time. */
    boolean isCaughtUpWithin(long leaderEndOffset, long nowMs, long lagMaxMs) {
        return durableEndOffset >= leaderEndOffset || nowMs - caughtUpMs <= lagMaxMs;
    }
}
