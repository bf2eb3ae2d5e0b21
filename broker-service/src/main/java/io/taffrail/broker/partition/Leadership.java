package io.taffrail.broker.partition;

import io.taffrail.broker.partition.LeaderAccess.Granted;
import io.taffrail.broker.partition.LeaderAccess.NotLeading;
import io.taffrail.broker.partition.LeaderAccess.Unavailable;
import io.taffrail.broker.partition.ReplicaRole.Leader;
import io.taffrail.broker.replication.LeaderState;
import io.taffrail.broker.replication.LeaderState.FollowerLag;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.runtime.Loop;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The leader's side of a partition: accepts appends, acknowledges replicated records, proposes ISR
 * changes, and rejects clients while another broker may be the leader. {@link FollowerAppends} is
 * its counterpart. Confined to the partition's loop, except for {@link #append} and {@link
 * #followerLags}.
 */
final class Leadership implements LeaderAppends.LeaderContext {

    private final PartitionPorts ports;
    private final LogFlush flush;
    private final Partition partition;
    private final StaleLeaderCheck staleLeaderCheck;
    private final LeaderAppends appends;
    private final PendingDeletions deletions;
    private final IsrNegotiation isr;
    private final boolean isQueueState;

    Leadership(Partition partition, LogFlush flush) {
        PartitionId id = partition.id();
        Loop loop = partition.loop();
        this.partition = partition;
        this.ports = partition.ports();
        this.flush = flush;
        this.isQueueState = id.topic().equals(QueueStateTopic.NAME);
        this.staleLeaderCheck = new StaleLeaderCheck(id, ports, loop);
        this.appends =
                new LeaderAppends(id, ports, partition.traffic(), partition.expiry(), loop, this);
        this.deletions = new PendingDeletions(id, loop, partition::view);
        this.isr = new IsrNegotiation(id, ports, loop, this::onAdvanced);
    }

    /** Thread-safe. */
    void append(PendingAppend append) {
        if (isQueueState && append.request().origin() != AppendOrigin.COORDINATOR) {
            append.release().run();
            append.onResult()
                    .accept(
                            new AppendResult.Rejected(
                                    new Rejection(
                                            ErrorCode.INVALID_TOPIC_EXCEPTION,
                                            "only brokers can write to "
                                                    + QueueStateTopic.NAME
                                                    + ": use another topic")));
            return;
        }
        appends.add(append);
    }

    /** Moves the log start offset, and completes {@code done} when that is replicated. */
    void deleteRecordsBefore(long offset, long timeoutMs, CompletableFuture<RecordsDeleted> done) {
        if (defersForRecovery(() -> deleteRecordsBefore(offset, timeoutMs, done))) {
            return;
        }
        switch (access()) {
            case Granted(LeaderState state, PartitionLog log) -> {
                PartitionTier tier = partition.activeTier();
                long wanted = offset == -1 ? state.highWatermark() : offset;
                if (tier != null && wanted > tier.image().startOffset()) {
                    deletions.commitFirst(
                            state,
                            log,
                            wanted,
                            timeoutMs,
                            () -> tier.commitStart(wanted),
                            () -> deleteRecordsBefore(wanted, timeoutMs, done),
                            done);
                } else if (deletions.begin(state, log, wanted, timeoutMs, done)) {
                    state.requireLogStartOffset(log.view().logStartOffset(), ports.stopwatchMs());
                    onAdvanced(state);
                    flush.onAppended(log);
                }
            }
            case NotLeading(Rejection rejection) ->
                    done.complete(new RecordsDeleted.Failed(rejection));
            case Unavailable(Rejection rejection) ->
                    done.complete(new RecordsDeleted.Failed(rejection));
        }
    }

    @Override
    public LeaderAccess access() {
        LeaderAccess access = partition.leaderAccess();
        Rejection rejection = access instanceof Unavailable ? null : staleLeaderCheck.rejection();
        return rejection == null ? access : new Unavailable(rejection);
    }

    @Override
    public int slowFollower(boolean hasBacklog) {
        return partition.role() instanceof Leader leader && leader.state().hasFollowers()
                ? leader.state().slowFollower(hasBacklog, ports.stopwatchMs())
                : -1;
    }

    @Override
    public void setOutrunning(boolean isOutrunning) {
        if (partition.role() instanceof Leader leader) {
            leader.state().setOutrunning(isOutrunning);
        }
    }

    @Override
    public void acknowledge() {
        if (partition.role() instanceof Leader leader
                && partition.log() instanceof PartitionLog log) {
            onDurable(leader.state(), log);
        }
    }

    @Override
    public boolean defersForRecovery(Runnable retry) {
        return partition.assigned().leader() == ports.localId()
                && partition.defersForRecovery(retry);
    }

    @Override
    public boolean recompresses() {
        PartitionLog log = partition.log();
        // The first append opens the log.
        return log == null || log.config().compression() != null;
    }

    @Override
    public void onWritten(LeaderState state, PartitionLog log) {
        state.onAppended(log.view().endOffset(), ports.stopwatchMs());
        onDurable(state, log);
        flush.onAppended(log);
    }

    /** Called when more of the log may be durable. */
    void onDurable(LeaderState state, PartitionLog log) {
        state.onLocalDurable(log.durableOffset(), ports.stopwatchMs());
        onAdvanced(state);
    }

    /**
     * Publishes the view before acknowledging, so that an acknowledged record is already readable.
     */
    private void onAdvanced(LeaderState state) {
        PartitionLog log = partition.log();
        boolean isCurrent = partition.role() instanceof Leader leader && leader.state() == state;
        if (log == null || !isCurrent) {
            return;
        }
        partition.publish();
        Rejection rejection = staleLeaderCheck.rejection();
        if (rejection == null) {
            appends.acknowledge(state.highWatermark(), log.durableOffset());
            deletions.acknowledge(state, log);
            if (log.isSyncWaitingForSpace() && log.config().isSyncedBeforeAck()) {
                appends.failAll(
                        new Rejection(
                                ErrorCode.KAFKA_STORAGE_ERROR,
                                "the disk of "
                                        + log.directory()
                                        + " is full: free some space (docs/guides/recovery.md)"));
            }
        } else {
            failAll(rejection);
        }
    }

    /** A deletion can complete although the high watermark has not moved. */
    private void checkDeletions(LeaderState state) {
        if (!deletions.isEmpty()) {
            onAdvanced(state);
        }
    }

    private void failAll(Rejection reason) {
        appends.failAll(reason);
        deletions.failAll(reason);
    }

    /** Called when the replicas or settings change within the same leader epoch. */
    void onChanged(LeaderState state, PartitionImage image, int minInSyncReplicas) {
        isr.onChanged(state, image, minInSyncReplicas);
        appends.onIsrChanged(state);
        checkDeletions(state);
    }

    /** Records that a follower has all records before the offset on disk. */
    void onFollowerFetch(LeaderState state, ReplicaRead read) {
        if (staleLeaderCheck.isIsolated()) {
            checkIsolation();
        }
        isr.onFollowerFetch(state, read);
        checkDeletions(state);
    }

    /**
     * Checks whether this leader has probably been replaced, and if so fails the pending requests.
     */
    void checkIsolation() {
        if (staleLeaderCheck.check(partition.role())) {
            Rejection rejection = staleLeaderCheck.rejection();
            if (rejection != null) {
                failAll(rejection);
            }
            partition.publish();
        }
    }

    /** Checks whether a follower has fallen behind. */
    void checkIsr() {
        if (partition.role() instanceof Leader leader) {
            isr.check(leader.state());
        }
    }

    /** Whether the last check found the leader isolated. */
    boolean isIsolated() {
        return staleLeaderCheck.isIsolated();
    }

    /** The lag of each follower by broker ID. Thread-safe; runs on the loop. */
    CompletableFuture<Map<Integer, FollowerLag>> followerLags() {
        return isr.lags(partition::role);
    }

    /** Called when the partition's role has changed. */
    void onRoleChanged() {
        PartitionLog log = partition.log();
        if (log != null && partition.role() instanceof Leader leader) {
            // An earlier leader may have acknowledged this log start offset.
            leader.state().requireLogStartOffset(log.view().logStartOffset(), ports.stopwatchMs());
        }
        staleLeaderCheck.check(partition.role());
    }

    /** Fails the pending requests of the ending epoch with the given reason. */
    void end(Rejection reason) {
        failAll(reason);
        isr.end();
    }
}
