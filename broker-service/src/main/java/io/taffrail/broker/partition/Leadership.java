package io.taffrail.broker.partition;

import io.taffrail.broker.partition.LeaderAccess.Granted;
import io.taffrail.broker.partition.LeaderAccess.Impaired;
import io.taffrail.broker.partition.LeaderAccess.NotLeading;
import io.taffrail.broker.partition.Role.Leader;
import io.taffrail.broker.replication.LeaderState;
import io.taffrail.broker.replication.LeaderState.FollowerLag;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.runtime.Loop;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What a broker does with a partition that it leads: it takes appends, tells clients what is
 * replicated, proposes the in-sync replicas, and serves no client while another broker may lead.
 * {@link FollowerAppends} is its counterpart. On the partition's loop, but for {@link #append}.
 */
final class Leadership implements LeaderAppends.Lead {

    private final PartitionPorts ports;
    private final LogFlush flush;
    private final Owner owner;
    private final LeaderDoubt doubt;
    private final LeaderAppends appends;
    private final PendingDeletions deletions;
    private final IsrNegotiation isr;
    private final boolean isQueueState;

    /** The partition, which knows its role and has the log. */
    interface Owner {

        Role role();

        @Nullable PartitionLog log();

        /** Opens the log where this broker leads and it is not open yet. */
        LeaderAccess access();

        /** See {@link LogUpkeep.Opener#defers}. */
        boolean defers(Runnable retry);

        /** Shows readers what there is now. */
        void publish();
    }

    Leadership(
            PartitionId id,
            PartitionPorts ports,
            Loop loop,
            TopicTraffic traffic,
            LogFlush flush,
            Owner owner) {
        this.ports = ports;
        this.flush = flush;
        this.owner = owner;
        this.isQueueState = id.topic().equals(QueueStateTopic.NAME);
        this.doubt = new LeaderDoubt(id, ports, loop);
        this.appends = new LeaderAppends(id, ports, traffic, loop, this);
        this.deletions = new PendingDeletions(id, loop);
        this.isr = new IsrNegotiation(id, ports, loop, this::onAdvanced);
    }

    /** Any thread. */
    void append(PendingAppend append) {
        if (isQueueState && append.request().origin() != AppendOrigin.COORDINATOR) {
            append.release().run();
            append.answer()
                    .accept(
                            new AppendResult.Refused(
                                    new Rejected(
                                            Rejection.INVALID_TOPIC_EXCEPTION,
                                            "only brokers can write to "
                                                    + QueueStateTopic.NAME
                                                    + ": use another topic")));
            return;
        }
        appends.add(append);
    }

    /** Moves the log start offset, and completes {@code done} when that is replicated. */
    void deleteRecordsBefore(long offset, long timeoutMs, CompletableFuture<RecordsDeleted> done) {
        if (defers(() -> deleteRecordsBefore(offset, timeoutMs, done))) {
            return;
        }
        switch (access()) {
            case Granted(LeaderState state, PartitionLog log) -> {
                if (deletions.begin(state, log, offset, timeoutMs, done)) {
                    state.requireStart(log.view().logStartOffset(), ports.stopwatchMs());
                    onAdvanced(state);
                    flush.onAppended(log);
                }
            }
            case NotLeading(Rejected refusal) -> done.complete(new RecordsDeleted.Not(refusal));
            case Impaired(Rejected refusal) -> done.complete(new RecordsDeleted.Not(refusal));
        }
    }

    @Override
    public LeaderAccess access() {
        LeaderAccess access = owner.access();
        Rejected cannot = access instanceof Impaired ? null : doubt.refusal();
        return cannot == null ? access : new Impaired(cannot);
    }

    @Override
    public int slowFollower(boolean hasBacklog) {
        return owner.role() instanceof Leader leader && leader.state().hasFollowers()
                ? leader.state().slowFollower(hasBacklog, ports.stopwatchMs())
                : -1;
    }

    @Override
    public void setOutrunning(boolean isOutrunning) {
        if (owner.role() instanceof Leader leader) {
            leader.state().setOutrunning(isOutrunning);
        }
    }

    @Override
    public void acknowledge() {
        if (owner.role() instanceof Leader leader && owner.log() instanceof PartitionLog log) {
            onDurable(leader.state(), log);
        }
    }

    @Override
    public boolean defers(Runnable retry) {
        return owner.defers(retry);
    }

    @Override
    public boolean recompresses() {
        PartitionLog log = owner.log();
        // The first append opens the log.
        return log == null || log.config().compression() != null;
    }

    @Override
    public void onWritten(LeaderState state, PartitionLog log) {
        state.onAppended(log.view().endOffset(), ports.stopwatchMs());
        onDurable(state, log);
        flush.onAppended(log);
    }

    /** More of the log may be on the disk. */
    void onDurable(LeaderState state, PartitionLog log) {
        state.onLocalDurable(log.durableOffset(), ports.stopwatchMs());
        onAdvanced(state);
    }

    /** Publishes, acknowledges and wakes, in this order: a client that is told can already read. */
    private void onAdvanced(LeaderState state) {
        PartitionLog log = owner.log();
        boolean isPresent = owner.role() instanceof Leader leader && leader.state() == state;
        if (log == null || !isPresent) {
            return;
        }
        owner.publish();
        Rejected cannot = doubt.refusal();
        if (cannot == null) {
            appends.acknowledge(state.highWatermark(), log.durableOffset());
            deletions.acknowledge(state, log);
            if (log.isSyncWaitingForSpace() && log.config().isSyncedBeforeAck()) {
                appends.failAll(
                        new Rejected(
                                Rejection.KAFKA_STORAGE_ERROR,
                                "the disk of "
                                        + log.directory()
                                        + " is full: free some space, or reduce retention"));
            }
        } else {
            failAll(cannot);
        }
    }

    /** A deletion can complete although the high watermark has not moved. */
    private void checkDeletions(LeaderState state) {
        if (!deletions.isEmpty()) {
            onAdvanced(state);
        }
    }

    private void failAll(Rejected reason) {
        appends.failAll(reason);
        deletions.failAll(reason);
    }

    /** Other replicas or settings in the same epoch. */
    void onChanged(LeaderState state, PartitionImage image, int minInSyncReplicas) {
        isr.onChanged(state, image, minInSyncReplicas);
        appends.onIsrChanged(state);
        checkDeletions(state);
    }

    /** A follower has everything before the offset on its disk. */
    void onFollowerFetch(LeaderState state, ReplicaRead read) {
        if (doubt.isCutOff()) {
            checkDoubt();
        }
        isr.onFollowerFetch(state, read);
        checkDeletions(state);
    }

    /** Looks whether another is likely to lead by now, and tells clients who wait. */
    void checkDoubt() {
        if (doubt.look(owner.role())) {
            Rejected cannot = doubt.refusal();
            if (cannot != null) {
                failAll(cannot);
            }
            owner.publish();
        }
    }

    /** Looks whether a follower has fallen behind. */
    void checkIsr() {
        if (owner.role() instanceof Leader leader) {
            isr.check(leader.state());
        }
    }

    /** Whether it was found to be cut off when it looked last. */
    boolean isCutOff() {
        return doubt.isCutOff();
    }

    /** How far each follower is behind, by its id. Any thread; done on the loop. */
    CompletableFuture<Map<Integer, FollowerLag>> followerLags() {
        return isr.lags(owner::role);
    }

    /** The partition has another role now. */
    void onRole() {
        PartitionLog log = owner.log();
        if (log != null && owner.role() instanceof Leader leader) {
            // An earlier leader may have acknowledged it.
            leader.state().requireStart(log.view().logStartOffset(), ports.stopwatchMs());
        }
        doubt.look(owner.role());
    }

    /** What was begun in the epoch that ends is answered with the reason. */
    void end(Rejected reason) {
        failAll(reason);
        isr.end();
    }
}
