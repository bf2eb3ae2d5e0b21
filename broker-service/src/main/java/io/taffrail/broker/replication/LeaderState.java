package io.taffrail.broker.replication;

import io.taffrail.kernel.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader's record of the progress of a partition's replicas, and of which are in sync. The high
 * watermark is the offset up to which every in-sync replica is durable. It never decreases under
 * one leader, and does not advance while the ISR is smaller than {@code min.insync.replicas}
 * (KIP-966).
 *
 * <p>Times are monotonic, in milliseconds.
 */
public final class LeaderState {

    /**
     * Appends wait once a follower's lag exceeds this fraction of the lag that removes it from the
     * ISR.
     */
    private static final int PACE_DIVISOR = 10;

    /** How much longer a follower may lag while the leader cannot make appends wait. */
    private static final int OUTRUN_FACTOR = 3;

    private final int localId;
    private final int leaderEpoch;
    private final long epochStartOffset;
    private final LongSupplier lagMaxMs;
    private final IntPredicate isActive;
    private final IsrState isr;
    private final Map<Integer, FollowerProgress> followers = new HashMap<>();

    private PartitionImage assigned;
    private int minInSyncReplicas;
    private long endOffset;
    private long durableEndOffset;
    private long highWatermark;
    private long requiredStartOffset;
    private long startOffsetRaisedMs;
    private long nextProposalMs = Long.MIN_VALUE;
    private boolean isOutrunning;

    /**
     * @param endOffset the leader's log end offset at the start of its epoch
     * @param highWatermark the last known high watermark
     * @param minInSyncReplicas the topic's setting; if the topic has fewer replicas, all are
     *     required
     * @param lagMaxMs {@code replica.lag.time.max.ms}: a follower that has not been caught up for
     *     this long is out of sync
     * @param isActive whether the controller allows a broker to serve; the leader does not wait for
     *     an inactive broker to join, although it may still fetch while it shuts down (KIP-841)
     */
    public LeaderState(
            int localId,
            PartitionImage image,
            long endOffset,
            long highWatermark,
            int minInSyncReplicas,
            LongSupplier lagMaxMs,
            IntPredicate isActive,
            long nowMs) {
        this.localId = localId;
        this.leaderEpoch = image.leaderEpoch();
        this.epochStartOffset = endOffset;
        this.endOffset = endOffset;
        this.highWatermark = highWatermark;
        this.minInSyncReplicas = minInSyncReplicas;
        this.lagMaxMs = lagMaxMs;
        this.isActive = isActive;
        this.isr = new IsrState(image);
        this.assigned = image;
        follow(image, nowMs);
    }

    private void follow(PartitionImage image, long nowMs) {
        assigned = image;
        List<Integer> nowReplicas = image.replicas();
        followers.keySet().removeIf(id -> !nowReplicas.contains(id));
        for (int id : nowReplicas) {
            if (id != localId) {
                long caughtUpMs =
                        isr.decided().contains(id) ? nowMs : nowMs - lagMaxMs.getAsLong() - 1;
                followers.computeIfAbsent(id, _ -> new FollowerProgress(caughtUpMs));
            }
        }
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    public int partitionEpoch() {
        return isr.partitionEpoch();
    }

    /** The ISR as decided by the controller. */
    public List<Integer> isr() {
        return isr.decided();
    }

    /** Whether the ISR is large enough for acknowledged records to be safe. */
    public boolean hasMinIsr() {
        return isr.decided().size() >= effectiveMinIsr();
    }

    /** {@code min.insync.replicas}, or the number of replicas if that is lower. */
    public int effectiveMinIsr() {
        return assigned.effectiveMinIsr(minInSyncReplicas);
    }

    public boolean hasFollowers() {
        return !followers.isEmpty();
    }

    /** Whether the high watermark has reached the start offset of this leader's epoch. */
    public boolean isHighWatermarkCurrent() {
        return highWatermark >= epochStartOffset;
    }

    /** The offset after the last replicated record. */
    public long highWatermark() {
        return highWatermark;
    }

    /** Applies a change of the topic's setting, and returns whether the high watermark advanced. */
    public boolean onMinInSyncReplicas(int min, long nowMs) {
        minInSyncReplicas = min;
        return advance(nowMs);
    }

    /** Records the leader's new log end offset. */
    public void onAppended(long newEndOffset, long nowMs) {
        for (FollowerProgress follower : followers.values()) {
            follower.onLeaderGrows(endOffset, nowMs);
        }
        endOffset = Math.max(endOffset, newEndOffset);
    }

    /**
     * Requires this log start offset of in-sync replicas, so that an election cannot restore
     * deleted records. An ISR member has {@code replica.lag.time.max.ms} to reach it.
     */
    public void requireLogStartOffset(long offset, long nowMs) {
        if (offset > requiredStartOffset) {
            requiredStartOffset = offset;
            startOffsetRaisedMs = nowMs;
        }
    }

    /**
     * Whether every follower that the controller may elect has that log start offset on its disk.
     * Below {@code min.insync.replicas} that includes replicas outside the ISR (KIP-966).
     */
    public boolean isLogStartOffsetReplicated(long offset) {
        return hasMinIsr()
                && followers.entrySet().stream()
                        .filter(each -> isr.mayContain(each.getKey()))
                        .allMatch(each -> each.getValue().durableStartOffset() >= offset);
    }

    /**
     * Records that the leader's log is durable up to that offset.
     *
     * @return whether the high watermark advanced
     */
    public boolean onLocalDurable(long offset, long nowMs) {
        durableEndOffset = Math.max(durableEndOffset, offset);
        endOffset = Math.max(endOffset, offset);
        return advance(nowMs);
    }

    /**
     * Records a fetch, which implies that all records before its offset are on the follower's disk.
     *
     * @param nodeEpoch the epoch of the follower's registration, which distinguishes its
     *     incarnations
     * @param logStartOffset the log start offset on its disk
     * @return whether the high watermark advanced
     */
    public boolean onFollowerFetch(
            int replicaId, long nodeEpoch, long fetchOffset, long logStartOffset, long nowMs) {
        FollowerProgress follower = followers.get(replicaId);
        if (follower == null
                || !follower.onFetch(nodeEpoch, fetchOffset, logStartOffset, endOffset, nowMs)) {
            return false;
        }
        if (!isr.mayContain(replicaId) && !isActive.test(replicaId)) {
            follower.onRemoved();
        }
        return advance(nowMs);
    }

    /**
     * Applies a change of the partition under the same leader.
     *
     * @return whether the high watermark advanced
     */
    public boolean onChanged(PartitionImage image, long nowMs) {
        follow(image, nowMs);
        List<Integer> before = isr.decided();
        if (!isr.onDecided(image.partitionEpoch(), image.isr())) {
            return false;
        }
        followers.forEach((id, follower) -> {
            if (before.contains(id) && !isr.decided().contains(id)) {
                follower.onRemoved();
                if (isActive.test(id)) {
                    follower.onRemovedWhileActive();
                }
            }
        });
        return advance(nowMs);
    }

    /**
     * Drops a rejected proposal and delays the next one. Returns whether the high watermark
     * advanced.
     */
    public boolean onProposalRejected(Proposal proposal, long nowMs, long pauseMs) {
        if (proposal.partitionEpoch() != isr.partitionEpoch()) {
            // Stale: the partition has changed since, and there may be another proposal.
            return false;
        }
        isr.dropProposal();
        nextProposalMs = nowMs + pauseMs;
        return advance(nowMs);
    }

    /**
     * @param members the proposed ISR, with the node epoch last seen from each replica
     */
    public record Proposal(int leaderEpoch, int partitionEpoch, Map<Integer, Long> members) {}

    /**
     * The ISR to propose, if it differs from the current one and no proposal is pending. Every
     * replica in it counts as in sync until the controller responds.
     */
    public @Nullable Proposal propose(long localNodeEpoch, long nowMs) {
        if (isr.isUndecided() || nowMs < nextProposalMs) {
            return null;
        }
        List<Integer> wanted = new ArrayList<>(assigned.replicas().size());
        for (int id : assigned.replicas()) {
            if (id == localId || belongsInIsr(id, nowMs)) {
                wanted.add(id);
            }
        }
        boolean isSame = wanted.size() == isr.decided().size() && wanted.containsAll(isr.decided());
        if (isSame) {
            return null;
        }
        isr.propose(List.copyOf(wanted));
        Map<Integer, Long> members = new HashMap<>();
        for (int id : wanted) {
            FollowerProgress follower = followers.get(id);
            members.put(id, follower == null ? localNodeEpoch : follower.nodeEpoch());
        }
        return new Proposal(leaderEpoch, isr.partitionEpoch(), members);
    }

    /**
     * The follower in the ISR that appends should wait for, or -1. A leader can write faster than
     * its followers copy, so a long burst would otherwise leave it as the only in-sync replica.
     *
     * @param hasBacklog whether many bytes are above the high watermark
     */
    public int slowFollower(boolean hasBacklog, long nowMs) {
        long limitMs = lagMaxMs.getAsLong();
        for (int id : isr.decided()) {
            FollowerProgress follower = followers.get(id);
            if (follower != null
                    && follower.isCopying(endOffset, nowMs, limitMs / 2)
                    && (follower.fetchLagMs() > limitMs / PACE_DIVISOR
                            || (hasBacklog && follower.durableEndOffset() <= highWatermark))) {
                return id;
            }
        }
        return -1;
    }

    /**
     * Whether appends are written although they should wait for a follower. The lag is then caused
     * by the leader, so a follower that keeps copying has longer to catch up.
     */
    public void setOutrunning(boolean isOutrunning) {
        this.isOutrunning = isOutrunning;
    }

    private boolean belongsInIsr(int id, long nowMs) {
        FollowerProgress follower = followers.get(id);
        if (follower == null) {
            return false;
        }
        boolean hasStart = follower.durableStartOffset() >= requiredStartOffset;
        if (isr.decided().contains(id)) {
            long limitMs = lagMaxMs.getAsLong();
            boolean isOutrun = isOutrunning && follower.isCopying(endOffset, nowMs, limitMs / 2);
            long allowedMs =
                    isOutrun
                            ? OUTRUN_FACTOR * Math.min(limitMs, Long.MAX_VALUE / OUTRUN_FACTOR)
                            : limitMs;
            return follower.isCaughtUpWithin(endOffset, nowMs, allowedMs)
                    && (hasStart || nowMs - startOffsetRaisedMs <= limitMs);
        }
        long followerEnd = follower.durableEndOffset();
        return hasStart
                && followerEnd >= highWatermark
                && followerEnd >= epochStartOffset
                && follower.isCaughtUpWithin(endOffset, nowMs, lagMaxMs.getAsLong())
                && isActive.test(id);
    }

    /**
     * The lag of one follower.
     *
     * @param endOffset its durable end offset; -1 before its first fetch
     * @param records the number of offsets that it lacks; -1 before its first fetch
     * @param ms the time since it was last caught up; 0 if it is, -1 if unknown
     */
    public record FollowerLag(long endOffset, long records, long ms) {}

    /** The lag of each follower by broker ID. */
    public Map<Integer, FollowerLag> lags(long nowMs) {
        Map<Integer, FollowerLag> lags = new HashMap<>();
        followers.forEach((id, follower) -> {
            long followerEnd = follower.durableEndOffset();
            long records = followerEnd < 0 ? -1 : Math.max(0, endOffset - followerEnd);
            lags.put(
                    id, new FollowerLag(followerEnd, records, follower.behindMs(endOffset, nowMs)));
        });
        return lags;
    }

    private boolean advance(long nowMs) {
        if (!hasMinIsr()) {
            return false;
        }
        long replicated = durableEndOffset;
        for (var entry : followers.entrySet()) {
            FollowerProgress follower = entry.getValue();
            // A new replica may be throttled, so it must be much closer before writes wait for it.
            long joiningLagMaxMs =
                    lagMaxMs.getAsLong()
                            / (assigned.addingReplicas().contains(entry.getKey())
                                    ? PACE_DIVISOR
                                    : 1);
            boolean isCatchingUp =
                    follower.durableEndOffset() >= 0
                            && follower.isCaughtUpWithin(endOffset, nowMs, joiningLagMaxMs)
                            && isActive.test(entry.getKey());
            // Waits for a follower that is about to join, or under load none could ever join.
            if (isr.mayContain(entry.getKey()) || isCatchingUp) {
                replicated = Math.min(replicated, Math.max(0, follower.durableEndOffset()));
            }
        }
        boolean advances = replicated > highWatermark;
        if (advances) {
            highWatermark = replicated;
        }
        return advances;
    }
}
