package io.taffrail.broker.replication;

/**
 * Finds where two logs diverge. The leader reports its end offset of the last epoch that both may
 * have. The follower's records beyond it were never acknowledged and are truncated (KIP-101,
 * KIP-279, KIP-595).
 */
public final class Divergence {

    private Divergence() {}

    /** An epoch and the first offset after it; (-1, -1) if the log has no such epoch. */
    public record EpochEnd(int epoch, long endOffset) {}

    /**
     * The offset to which the follower must truncate. If it does not know the leader's epoch, it
     * may need another round from there.
     * @param leaders the leader's response for the follower's last epoch
     * @param followers the follower's own end of the leader's epoch
     * @param endOffset the follower's log end offset
     */
    public static long truncationOffset(EpochEnd leaders, EpochEnd followers, long endOffset) {
        if (followers.epoch() < 0) {
            // The logs share no epoch: truncate to the offset that the leader reported.
            return Math.min(Math.max(0, leaders.endOffset()), endOffset);
        }
        if (followers.epoch() != leaders.epoch()) {
            return Math.min(followers.endOffset(), endOffset);
        }
        return Math.min(Math.min(leaders.endOffset(), followers.endOffset()), endOffset);
    }
}
