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
     *
     * @param leaderEnd the leader's response for the follower's last epoch
     * @param followerEnd the follower's own end of the leader's epoch
     * @param endOffset the follower's log end offset
     */
    public static long truncationOffset(EpochEnd leaderEnd, EpochEnd followerEnd, long endOffset) {
        if (followerEnd.epoch() < 0) {
            // The logs share no epoch: truncate to the offset that the leader reported.
            return Math.min(Math.max(0, leaderEnd.endOffset()), endOffset);
        }
        if (followerEnd.epoch() != leaderEnd.epoch()) {
            return Math.min(followerEnd.endOffset(), endOffset);
        }
        return Math.min(Math.min(leaderEnd.endOffset(), followerEnd.endOffset()), endOffset);
    }
}
