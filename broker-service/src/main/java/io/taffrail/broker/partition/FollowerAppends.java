package io.taffrail.broker.partition;

import io.taffrail.broker.partition.FollowResult.Broken;
import io.taffrail.broker.partition.FollowResult.NotFollowing;
import io.taffrail.broker.partition.FollowResult.TryLater;
import io.taffrail.broker.partition.FollowResult.UpTo;
import io.taffrail.broker.replication.Divergence;
import io.taffrail.broker.replication.Divergence.EpochEnd;
import io.taffrail.broker.replication.ReplicaPosition;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.ExpiryMark;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Applies a leader's responses to a follower's log: appends new batches, truncates diverging
 * records, and reports the next fetch position when everything is on disk. Confined to the
 * partition's loop.
 */
final class FollowerAppends {

    private static final Logger LOG = LoggerFactory.getLogger(FollowerAppends.class);

    private final PartitionId id;
    private final Clock clock;
    private final LogFlush flush;
    private final TopicTraffic traffic;
    private final CommittedRecords committed;

    private long highWatermark;
    private int leader = -1;

    /** Whether all records of the log were copied from this leader without an interruption. */
    private boolean isFreshCopy;

    private @Nullable Waiting waiting;

    // Written by the loop, read by any thread.
    private volatile @Nullable ReplicaLag lag;

    /** Decides whether the log may be truncated below the high watermark. */
    interface CommittedRecords {
        /**
         * @param fromOffset where the logs diverge, which can be below the log start offset
         * @param mayBeCompacted whether compaction can explain that the leader lacks the records
         */
        boolean mayDrop(long fromOffset, long highWatermark, boolean mayBeCompacted)
                throws IOException;

        /**
         * Asks to leave the ISR and ELR, and returns whether that has happened. Only then may
         * damaged records that the leader has be dropped.
         */
        default boolean giveUpEligibility() {
            return true;
        }
    }

    /** A caller that receives the log's position once the log is durable up to the end offset. */
    private record Waiting(
            long endOffset,
            Function<ReplicaPosition, FollowResult> toResult,
            CompletableFuture<FollowResult> done) {}

    FollowerAppends(
            PartitionId id,
            Clock clock,
            LogFlush flush,
            TopicTraffic traffic,
            CommittedRecords committed) {
        this.committed = committed;
        this.id = id;
        this.clock = clock;
        this.flush = flush;
        this.traffic = traffic;
    }

    /** The leader's high watermark, capped at the local log end offset. */
    long highWatermark() {
        return highWatermark;
    }

    /** Starts following, from the last known high watermark. */
    void begin(long knownHighWatermark, int newLeader) {
        isFreshCopy &= newLeader == leader;
        leader = newLeader;
        highWatermark = knownHighWatermark;
    }

    /** The lag behind the leader; null without a leader and before the first response. */
    @Nullable ReplicaLag lag() {
        return lag;
    }

    /** Stops following. */
    void end() {
        lag = null;
        finish(new NotFollowing());
    }

    /**
     * Completes {@code done} with the log's end position once it is durable. The leader treats a
     * fetch offset as replicated, so no position is reported earlier.
     */
    void reportPosition(PartitionLog log, CompletableFuture<FollowResult> done) {
        finish(new NotFollowing());
        whenDurable(log, UpTo::new, done);
    }

    private void whenDurable(
            PartitionLog log,
            Function<ReplicaPosition, FollowResult> toResult,
            CompletableFuture<FollowResult> done) {
        long endOffset = log.view().endOffset();
        waiting = new Waiting(endOffset, toResult, done);
        flush.onAppended(log);
        onSynced(log);
    }

    private static boolean isDurable(PartitionLog log, long endOffset) {
        LogView view = log.view();
        return (!log.config().isSyncedBeforeAck() || view.syncedOffset() >= endOffset)
                && log.syncedStartOffset() == view.logStartOffset();
    }

    private static ReplicaPosition position(PartitionLog log) {
        LogView view = log.view();
        return new ReplicaPosition(
                view.endOffset(), view.leaderEpochs().latest(), view.logStartOffset());
    }

    /** Completes {@code done} when the response has been applied and is durable. */
    void apply(PartitionLog log, LeaderResponse response, CompletableFuture<FollowResult> done) {
        // Only one response is processed at a time: a new call ends the previous wait.
        finish(new NotFollowing());
        try {
            switch (response) {
                case LeaderResponse.Records records -> append(log, records, done);
                case LeaderResponse.Diverges diverges -> {
                    truncate(log, diverges.leaderEpochEnd());
                    whenDurable(log, UpTo::new, done);
                }
                case LeaderResponse.OutOfRange outside -> {
                    restartAtLeaderStart(log, outside.logStartOffset());
                    whenDurable(log, UpTo::new, done);
                }
                case LeaderResponse.Uploaded uploaded -> {
                    restartAfter(log, uploaded);
                    whenDurable(log, UpTo::new, done);
                }
                case LeaderResponse.Rejected rejected ->
                        tryLater(log, rejected.reason().message(), done);
            }
        } catch (MustKeepRecords e) {
            tryLater(log, "the truncation would drop committed records", done);
        } catch (IOException e) {
            // A truncation can take effect before its files are complete.
            highWatermark =
                    Math.clamp(highWatermark, log.view().logStartOffset(), log.view().endOffset());
            if (!(e instanceof DiskFullException)) {
                LOG.error("{} cannot replicate from its leader", id, e);
            }
            tryLater(log, String.valueOf(e.getMessage()), done);
        }
    }

    private void tryLater(PartitionLog log, String why, CompletableFuture<FollowResult> done) {
        if (log.failure() == null) {
            whenDurable(log, position -> new TryLater(position, why), done);
        } else {
            done.complete(new Broken(why));
        }
    }

    private void append(
            PartitionLog log, LeaderResponse.Records records, CompletableFuture<FollowResult> done)
            throws IOException {
        isFreshCopy |= log.view().logStartOffset() == log.view().endOffset();
        // Tombstones wait for every replica, but not for one that lost them or was added later.
        if (!isFreshCopy && ExpiryMark.isOnAny(records.batches())) {
            LOG.warn(
                    "{} missed tombstones that have since expired, and is replicated again from the start",
                    id);
            restartAt(log, records.logStartOffset());
            whenDurable(log, UpTo::new, done);
            return;
        }
        int bytes = records.batches().remaining();
        if (bytes > 0) {
            AppendResult result = log.appendAsFollower(records.batches(), clock.nowMs());
            if (result instanceof AppendResult.Rejected rejected) {
                LogView view = log.view();
                if (view.endOffset() == records.logStartOffset()
                        && view.logStartOffset() < view.endOffset()
                        && log.failure() == null) {
                    // The leader's first batch may overlap records here, all of which are deleted.
                    restartAt(log, records.logStartOffset());
                } else if (log.failure() == null
                        && rejected.rejected().reason() == ErrorCode.KAFKA_STORAGE_ERROR) {
                    // Retention needs both offsets to free space.
                    followOffsets(log, records);
                }
                tryLater(log, rejected.rejected().message(), done);
                return;
            }
            traffic.onReplicated(bytes);
        }
        followOffsets(log, records);
        whenDurable(log, UpTo::new, done);
    }

    private void followOffsets(PartitionLog log, LeaderResponse.Records records) {
        long endOffset = log.view().endOffset();
        long nowMs = clock.stopwatchMs();
        log.setCatchingUp(endOffset < records.highWatermark());
        lag = ReplicaLag.after(lag, records.highWatermark() - endOffset, nowMs);
        highWatermark = Math.max(highWatermark, Math.min(records.highWatermark(), endOffset));
        log.deleteRecordsBefore(Math.min(records.logStartOffset(), highWatermark));
    }

    /** Called when more of the log is durable. */
    void onSynced(PartitionLog log) {
        Waiting now = waiting;
        if (now != null && isDurable(log, now.endOffset())) {
            finish(now.toResult().apply(position(log)));
        }
    }

    private void finish(FollowResult with) {
        Waiting now = waiting;
        waiting = null;
        if (now != null) {
            now.done().complete(with);
        }
    }

    private void truncate(PartitionLog log, EpochEnd leaderEpochEnd) throws IOException {
        LogView view = log.view();
        var own = view.endOffsetFor(leaderEpochEnd.epoch());
        long offset =
                Divergence.truncationOffset(
                        leaderEpochEnd,
                        new EpochEnd(own.epoch(), own.endOffset()),
                        view.endOffset());
        // A leader that has copied a compacted log does not know epochs without remaining records.
        protectCommitted(
                view,
                offset,
                leaderEpochEnd.endOffset() >= highWatermark
                        && (log.config().isCompacted() || view.compacted().cleanOffset() > 0));
        if (log.isDamagedBefore(offset) && !committed.giveUpEligibility()) {
            throw new MustKeepRecords();
        }
        LOG.atLevel(offset < view.endOffset() ? Level.INFO : Level.DEBUG)
                .log(
                        "truncating {} from offset {} to {}: the leader's epoch {} ends at {}",
                        id,
                        view.endOffset(),
                        offset,
                        leaderEpochEnd.epoch(),
                        leaderEpochEnd.endOffset());
        if (log.config().tier() != null && offset < view.logStartOffset()) {
            // Local retention has removed diverging records, but their producer state is left.
            restartAt(log, offset);
            return;
        }
        log.truncateTo(offset, clock.nowMs());
        if (log.config().tier() != null
                && offset == view.logStartOffset()
                && offset < view.endOffset()
                && log.view().firstOpenTransactionOffset() >= 0) {
            // Neither its records nor its marker are left, and the leader may not know the
            // transaction.
            restartAt(log, offset);
            return;
        }
        if (log.view().endOffset() < Math.min(offset, highWatermark)) {
            // The truncation found damage, so this replica must not remain eligible for election.
            committed.giveUpEligibility();
        }
        highWatermark = Math.min(highWatermark, log.view().endOffset());
    }

    private void restartAtLeaderStart(PartitionLog log, long offset) throws IOException {
        protectCommitted(log.view(), offset, false);
        LOG.info(
                "restarting the log of {} at the leader's log start offset {}: it ended at {}",
                id,
                offset,
                log.view().endOffset());
        restartAt(log, offset);
    }

    private void restartAfter(PartitionLog log, LeaderResponse.Uploaded uploaded)
            throws IOException {
        long offset = uploaded.endOffset();
        protectCommitted(log.view(), offset, false);
        LOG.info(
                "restarting the log of {} after the uploaded records, at offset {}: it ended at {}",
                id,
                offset,
                log.view().endOffset());
        log.truncateFullyAndStartAt(offset, uploaded.producers(), clock.nowMs());
        highWatermark = offset;
    }

    private void restartAt(PartitionLog log, long offset) throws IOException {
        log.truncateFullyAndStartAt(offset, clock.nowMs());
        highWatermark = offset;
    }

    private void protectCommitted(LogView view, long truncationOffset, boolean mayBeCompacted)
            throws IOException {
        long from = Math.max(truncationOffset, view.logStartOffset());
        if (from < highWatermark
                && !committed.mayDrop(truncationOffset, highWatermark, mayBeCompacted)) {
            throw new MustKeepRecords();
        }
    }

    private static final class MustKeepRecords extends IOException {
        private static final long serialVersionUID = 1L;
    }
}
