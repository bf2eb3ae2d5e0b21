package io.taffrail.broker.partition;

import io.taffrail.broker.replication.Divergence.EpochEnd;
import io.taffrail.broker.replication.EpochComparison;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TierImage;
import org.jspecify.annotations.Nullable;

/**
 * The leader's handling of a follower fetch, independent of the transport. No data is returned or
 * counted as replicated until both sides are known to agree on the leader epoch and on the log
 * (KIP-320, KIP-595).
 *
 * @param replicaId the follower
 * @param nodeEpoch the epoch of the follower's registration, or -1
 * @param leaderEpoch the leader epoch known to the follower; negative if unspecified
 * @param lastFetchedEpoch the epoch of its last record; negative if unspecified
 * @param fetchOffset the offset to read from; all earlier records are on its disk
 * @param logStartOffset the log start offset on its disk; negative if unspecified
 */
public record ReplicaRead(
        int replicaId,
        long nodeEpoch,
        int leaderEpoch,
        int lastFetchedEpoch,
        long fetchOffset,
        long logStartOffset) {

    /** The result of validating the fetch. */
    public sealed interface Finding {}

    /** The fetch cannot be served in this epoch; never with {@link EpochComparison#CURRENT}. */
    public record Rejected(EpochComparison comparison) implements Finding {}

    /** The follower's last epoch ends here on the leader; its later records diverge. */
    public record Diverges(EpochEnd leaderEpochEnd) implements Finding {}

    /** The logs match up to the fetch offset, and the follower may read up to the given offset. */
    public record Matches(long maxOffset) implements Finding {}

    /**
     * @param isAssigned whether the metadata lists the follower as a replica
     */
    public Finding validate(PartitionView view, boolean isAssigned) {
        EpochComparison comparison = checkLeader(view, leaderEpoch);
        if (comparison != EpochComparison.CURRENT) {
            return new Rejected(comparison);
        }
        if (!isAssigned) {
            return new Rejected(EpochComparison.NOT_SERVING);
        }
        EpochEnd leaderEpochEnd = divergence(view, lastFetchedEpoch, fetchOffset);
        return leaderEpochEnd == null
                ? new Matches(view.log().endOffset())
                : new Diverges(leaderEpochEnd);
    }

    /**
     * Whether the follower's log ends exactly where the leader's begins, and nothing shows that its
     * last records were committed. It then counts as out of range: with their producer state, it
     * could acknowledge a retry without storing it, or keep a transaction open forever.
     */
    public boolean isUnconfirmed(PartitionView view, PartitionImage assigned) {
        if (fetchOffset != view.log().logStartOffset()
                || logStartOffset >= fetchOffset
                || lastFetchedEpoch < 0
                // An eligible replica has all committed records, which include the deleted ones.
                || assigned.isEligible(replicaId)) {
            return false;
        }
        TierImage tier = view.tier();
        return lastFetchedEpoch != view.log().leaderEpochs().epochOf(fetchOffset)
                && (tier.isEmpty()
                        || tier.endOffset() != fetchOffset
                        || tier.lastEpoch() != lastFetchedEpoch);
    }

    /**
     * Records the follower's progress. Call only after {@link #validate} found the logs to match in
     * this same view: in a later leader epoch they may not, and the partition then ignores the
     * report.
     */
    public void reportProgress(Partition partition, PartitionView agreed) {
        partition.onFollowerFetch(agreed.leaderEpoch(), this);
    }

    /**
     * Whether the fetch must return immediately, even without records, because a deletion may be
     * waiting for it.
     */
    public boolean lacksLogStartOffset(long leaderStartOffset) {
        return logStartOffset >= 0 && logStartOffset < leaderStartOffset;
    }

    /** Checks that this broker can respond as the leader in the epoch that the caller knows. */
    public static EpochComparison checkLeader(PartitionView view, int knownLeaderEpoch) {
        EpochComparison comparison = EpochComparison.of(view.leaderEpoch(), knownLeaderEpoch);
        return comparison == EpochComparison.CURRENT && !view.isLeader()
                ? EpochComparison.NOT_SERVING
                : comparison;
    }

    /**
     * The local end of the reader's last epoch, if the reader's log extends beyond it.
     *
     * @return null if the logs match or the reader specifies no epoch
     */
    public static @Nullable EpochEnd divergence(
            PartitionView view, int lastFetchedEpoch, long fetchOffset) {
        if (lastFetchedEpoch < 0) {
            return null;
        }
        var end = view.log().endOffsetFor(lastFetchedEpoch);
        boolean matches = end.endOffset() >= fetchOffset && end.epoch() >= lastFetchedEpoch;
        return matches ? null : new EpochEnd(end.epoch(), end.endOffset());
    }
}
