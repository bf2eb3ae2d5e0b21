package io.taffrail.broker.partition;

import io.taffrail.broker.replication.LeaderState;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadableLog;
import io.taffrail.broker.storage.read.WithholdingLog;
import io.taffrail.broker.tier.RemoteLog;
import io.taffrail.broker.tier.TieredLog;
import io.taffrail.kernel.metadata.TierImage;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a partition, for readers on any thread.
 *
 * @param highWatermark the first offset that is not visible to consumers
 * @param leaderEpoch the leader epoch known to this broker; -1 if the partition is offline
 * @param isLeader whether this broker is the leader
 * @param isHighWatermarkCurrent whether the high watermark has reached the start offset of the
 *     leader's epoch; until then, a previous leader may have exposed more than this one knows to be
 *     replicated. It is also false while the topic is being restored, and while the log does not
 *     know its open transactions
 * @param isIsolated whether this leader is isolated and has probably been replaced, so clients
 *     should look for the new one
 * @param remote the uploaded records; null if the partition was never tiered
 */
public record PartitionView(
        LogView log,
        long highWatermark,
        int leaderEpoch,
        boolean isLeader,
        boolean isHighWatermarkCurrent,
        boolean isIsolated,
        @Nullable RemoteLog remote) {

    /** A view of a partition that was never tiered. */
    public PartitionView(
            LogView log,
            long highWatermark,
            int leaderEpoch,
            boolean isLeader,
            boolean isHighWatermarkCurrent,
            boolean isIsolated) {
        this(log, highWatermark, leaderEpoch, isLeader, isHighWatermarkCurrent, isIsolated, null);
    }

    static PartitionView ofLeader(
            LogView log, LeaderState state, boolean isIsolated, boolean isRestoring) {
        return new PartitionView(
                log,
                state.highWatermark(),
                state.leaderEpoch(),
                true,
                state.isHighWatermarkCurrent() && !isRestoring && log.areProducersKnown(),
                isIsolated);
    }

    static PartitionView ofFollower(LogView log, long highWatermark, int leaderEpoch) {
        return new PartitionView(
                log, Math.min(highWatermark, log.endOffset()), leaderEpoch, false, true, false);
    }

    static PartitionView offline(LogView log, long highWatermark) {
        return new PartitionView(log, highWatermark, -1, false, true, false);
    }

    PartitionView with(@Nullable RemoteLog uploaded) {
        return uploaded == null
                ? this
                : new PartitionView(
                        log,
                        highWatermark,
                        leaderEpoch,
                        isLeader,
                        isHighWatermarkCurrent,
                        isIsolated,
                        uploaded);
    }

    /** The records of both tiers, whereas {@link #log} has only the local ones. */
    public ReadableLog records() {
        if (log.erased().withheldEndOffset() > log.logStartOffset()) {
            return new WithholdingLog(log, log.erased().withheldEndOffset());
        }
        return remote == null ? log : new TieredLog(log, remote);
    }

    /** The first offset that may be read from either tier. */
    public long startOffset() {
        return records().logStartOffset();
    }

    public TierImage tier() {
        return remote == null ? TierImage.NONE : remote.tier();
    }

    /** The limit for read_committed consumers: the start of the first open transaction. */
    public long lastStableOffset() {
        long firstOpen = log.firstOpenTransactionOffset();
        return firstOpen < 0
                ? highWatermark
                // The transaction's first records may have been deleted.
                : Math.min(Math.max(firstOpen, log.logStartOffset()), highWatermark);
    }
}
