package io.taffrail.broker.partition;

import io.taffrail.broker.replication.LeaderState;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.records.BatchHeader;
import java.util.ArrayList;
import java.util.List;

/**
 * Processes a partition's appends from arrival to response. The appends of one loop iteration are
 * collected and written together, and each is acknowledged when it is as durable as its producer
 * requires. {@link LeaderContext} decides whether this broker is the leader.
 *
 * <p>Confined to the partition's loop, except for {@link #add}.
 */
final class LeaderAppends {

    private static final long PACE_CHECK_MS = 20;

    private final PartitionId id;
    private final Loop loop;
    private final Clock clock;
    private final TopicTraffic traffic;
    private final PartitionExpiry expiry;
    private final DiskObserver disk;
    private final LeaderContext leader;
    private final PendingAcks pendingAcksAll = new PendingAcks();
    private final PendingAcks pendingAcksLeader = new PendingAcks();
    private final ReplicationBacklog backlog = new ReplicationBacklog();
    private final AckTimeouts timeouts;
    private final FollowerWait followerWait;
    private final EarlyAppends earlyAppends;
    private final TransactionStarts transactionStarts;
    private final SchemaWaits schemaWaits;

    private List<PendingAppend> pending = new ArrayList<>();

    /** The partition's leadership, as appends need it. Called on the loop. */
    interface LeaderContext {

        /** Opens the log if this broker is the leader and the log is not open yet. */
        LeaderAccess access();

        /** Whether the log is being recovered. If so, {@code retry} runs afterwards. */
        boolean defersForRecovery(Runnable retry);

        /** The follower that writes must wait for, or -1. */
        int slowFollower(boolean hasBacklog);

        /** See {@link LeaderState#setOutrunning}. */
        void setOutrunning(boolean isOutrunning);

        boolean recompresses();

        /** Acknowledges the appends that are durable, if this broker still leads. */
        void acknowledge();

        /** Called after a write to the log. */
        void onWritten(LeaderState state, PartitionLog log);
    }

    LeaderAppends(
            PartitionId id,
            PartitionPorts ports,
            TopicTraffic traffic,
            PartitionExpiry expiry,
            Loop loop,
            LeaderContext leader) {
        this.id = id;
        this.loop = loop;
        this.clock = ports.clock();
        this.traffic = traffic;
        this.expiry = expiry;
        this.disk = ports.disk();
        this.leader = leader;
        this.timeouts = new AckTimeouts(id, loop, clock, pendingAcksAll);
        this.followerWait = new FollowerWait(id, clock, traffic);
        this.earlyAppends =
                new EarlyAppends(
                        ports.refreshMetadata(), loop, leader::defersForRecovery, this::append);
        this.transactionStarts =
                new TransactionStarts(loop, ports.clock(), this::append, this::reject);
        this.schemaWaits =
                new SchemaWaits(loop, ports.schemas()::catchUp, this::append, this::reject);
    }

    /** Thread-safe. */
    void add(PendingAppend append) {
        loop.execute(() -> {
            pending.add(append);
            if (pending.size() == 1) {
                loop.whenIdle(this::processPending);
            }
        });
    }

    private void processPending() {
        if (leader.defersForRecovery(this::processPending)) {
            return;
        }
        if (waitsForFollower()) {
            if (!pending.isEmpty()) {
                loop.schedule(PACE_CHECK_MS, this::processPending);
            }
            return;
        }
        int count = ReplicationBacklog.appendsPerIteration(pending, leader.recompresses());
        boolean hasMore = count < pending.size();
        List<PendingAppend> batch = hasMore ? pending.subList(0, count) : pending;
        pending =
                hasMore
                        ? new ArrayList<>(pending.subList(count, pending.size()))
                        : new ArrayList<>();
        if (earlyAppends.isWaiting()) {
            earlyAppends.hold(batch);
        } else {
            append(batch);
        }
        if (hasMore) {
            loop.execute(this::processPending);
        }
    }

    private boolean waitsForFollower() {
        int follower = leader.slowFollower(backlog.isLarge());
        if (follower < 0) {
            return false;
        }
        pending.removeIf(timeouts::rejectIfExpired);
        boolean wasDelaying = followerWait.delaysResponses();
        followerWait.hold(pending, follower);
        if (followerWait.delaysResponses() && !wasDelaying) {
            respondWhenCaughtUp();
        }
        return pending.isEmpty() || !followerWait.delaysResponses();
    }

    private void respondWhenCaughtUp() {
        boolean isOutrunning = leader.slowFollower(backlog.isLarge()) >= 0;
        leader.setOutrunning(isOutrunning);
        if (isOutrunning) {
            loop.schedule(PACE_CHECK_MS, this::respondWhenCaughtUp);
        } else {
            followerWait.end();
            leader.acknowledge();
        }
    }

    private void append(List<PendingAppend> batch) {
        switch (leader.access()) {
            case LeaderAccess.Granted(LeaderState state, PartitionLog log) -> {
                long bytesBefore = state.hasFollowers() ? log.view().sizeInBytes() : 0;
                writeInOrder(state, log, batch);
                if (state.hasFollowers()) {
                    backlog.onWritten(
                            log.view().endOffset(), log.view().sizeInBytes() - bytesBefore);
                }
                leader.onWritten(state, log);
            }
            case LeaderAccess.NotLeading(Rejection rejection) ->
                    rejectUnlessEarly(batch, rejection);
            case LeaderAccess.Unavailable(Rejection rejection) -> reject(batch, rejection);
        }
    }

    /**
     * Rejects appends sent to a non-leader, unless a metadata refresh shows that it has become the
     * leader.
     */
    private void rejectUnlessEarly(List<PendingAppend> batch, Rejection rejection) {
        boolean mayRefreshHelp =
                rejection.reason() == ErrorCode.NOT_LEADER_OR_FOLLOWER
                        && !earlyAppends.isRefreshed();
        if (mayRefreshHelp) {
            earlyAppends.hold(batch);
        } else {
            reject(batch, rejection);
        }
    }

    private void reject(List<PendingAppend> batch, Rejection rejection) {
        traffic.onProduced(batch.size(), batch.size(), 0, 0);
        for (PendingAppend append : batch) {
            append.release().run();
            append.onResult().accept(new Rejected(rejection));
        }
    }

    /**
     * Uses one write, except around preconditions: each is evaluated after all earlier appends are
     * written.
     */
    private void writeInOrder(LeaderState state, PartitionLog log, List<PendingAppend> batch) {
        int from = 0;
        for (int i = 0; i < batch.size(); i++) {
            PendingAppend.Precondition condition = batch.get(i).precondition();
            if (condition != null) {
                if (from < i) {
                    write(state, log, batch.subList(from, i));
                }
                from = condition.holds(log) ? i : i + 1;
                if (from > i) {
                    batch.get(i).release().run();
                }
            }
        }
        if (from < batch.size()) {
            write(state, log, from == 0 ? batch : batch.subList(from, batch.size()));
        }
    }

    /**
     * Writes the admissible appends. Those that wait for a sync are completed by {@link
     * #acknowledge}.
     */
    private void write(LeaderState state, PartitionLog log, List<PendingAppend> requested) {
        List<PendingAppend> begun =
                transactionStarts.isEmpty() ? requested : transactionStarts.filterReady(requested);
        List<PendingAppend> batch = schemaWaits.isEmpty() ? begun : schemaWaits.filterReady(begun);
        List<PendingAppend> admitted = admit(state, batch);
        List<AppendRequest> requests = new ArrayList<>(admitted.size());
        // Read these first, because the write consumes the buffers.
        int[] sizes = new int[admitted.size()];
        long[] timestamps = new long[admitted.size()];
        long[] endedProducers = new long[admitted.size()];
        for (int i = 0; i < sizes.length; i++) {
            requests.add(admitted.get(i).request());
            sizes[i] = admitted.get(i).sizeInBytes();
            timestamps[i] = PartitionExpiry.timestampOf(requests.get(i));
            if (requests.get(i).origin().isMarker()) {
                var marker = requests.get(i).batches();
                endedProducers[i] = new BatchHeader().wrap(marker, marker.position()).producerId();
            }
        }
        long beganNs = clock.nanoTime();
        long nowMs = clock.nowMs();
        AppendResult[] results = log.appendAll(requests, state.leaderEpoch(), nowMs);
        disk.onAppended(clock.nanoTime() - beganNs);
        recordTraffic(batch.size(), admitted, sizes, results);
        for (int i = 0; i < results.length; i++) {
            PendingAppend append = admitted.get(i);
            ProducerTransaction transaction = append.transaction();
            // A producer's batches wait in one queue, which keeps their order.
            if (transaction != null
                    && (isUnconfirmed(results[i])
                            || (hasUnknownSchema(append, results[i])
                                    && transactionStarts.holds(transaction)))) {
                transactionStarts.hold(append, transaction);
                continue;
            }
            if (hasUnknownSchema(append, results[i])) {
                schemaWaits.hold(append);
                continue;
            }
            if (append.request().origin().isMarker()) {
                transactionStarts.onMarker(endedProducers[i], append.request().origin());
                schemaWaits.onMarker(endedProducers[i], append.request().origin());
            }
            append.release().run();
            switch (results[i]) {
                case Appended appended -> {
                    expiry.onAppended(log.config(), timestamps[i], appended, nowMs);
                    switch (append.acks()) {
                        case ALL -> {
                            pendingAcksAll.add(append, appended);
                            timeouts.watch(append.deadlineNs());
                        }
                        case LEADER -> pendingAcksLeader.add(append, appended);
                        case NONE -> append.onResult().accept(appended);
                    }
                }
                case Rejected rejected -> append.onResult().accept(rejected);
            }
        }
    }

    private static boolean isUnconfirmed(AppendResult result) {
        return result instanceof Rejected rejected && rejected.isUnconfirmed();
    }

    private boolean hasUnknownSchema(PendingAppend append, AppendResult result) {
        return result instanceof Rejected rejected
                && rejected.hasUnknownSchema()
                && !schemaWaits.isRefreshedFor(append);
    }

    /** Rejects, before the write, appends that need more in-sync replicas than there are. */
    private List<PendingAppend> admit(LeaderState state, List<PendingAppend> batch) {
        if (state.hasMinIsr()) {
            return batch;
        }
        Rejection tooFew = notEnoughReplicas(ErrorCode.NOT_ENOUGH_REPLICAS, state);
        List<PendingAppend> admitted = new ArrayList<>(batch.size());
        for (PendingAppend append : batch) {
            if (append.acks() == Acks.ALL) {
                append.release().run();
                append.onResult().accept(new Rejected(tooFew));
            } else {
                admitted.add(append);
            }
        }
        return admitted;
    }

    private Rejection notEnoughReplicas(ErrorCode reason, LeaderState state) {
        return new Rejection(
                reason,
                "%s has %d in-sync replicas, but min.insync.replicas is %d"
                        .formatted(id, state.isr().size(), state.effectiveMinIsr()));
    }

    /**
     * Fails transactional appends as soon as the ISR is below min.insync.replicas, so that they do
     * not block the transaction's other partitions. A retry is deduplicated.
     */
    void onIsrChanged(LeaderState state) {
        if (!state.hasMinIsr()) {
            pendingAcksAll.failTransactional(
                    notEnoughReplicas(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND, state));
        }
    }

    private void recordTraffic(
            int requested, List<PendingAppend> appends, int[] sizes, AppendResult[] results) {
        long records = 0;
        long bytes = 0;
        int appended = 0;
        int held = 0;
        for (int i = 0; i < results.length; i++) {
            if (results[i] instanceof Appended done) {
                appended++;
                records += done.newRecords();
                bytes += done.isDuplicate() ? done.restoredBytes() : sizes[i];
            } else if (isUnconfirmed(results[i]) || hasUnknownSchema(appends.get(i), results[i])) {
                held++;
            }
        }
        traffic.onProduced(requested - held, requested - held - appended, records, bytes);
    }

    /**
     * Acknowledges the appends that are durable enough.
     *
     * @param highWatermark the offset up to which every in-sync replica has synced
     * @param durableOffset the offset up to which the leader has synced
     */
    void acknowledge(long highWatermark, long durableOffset) {
        backlog.onReplicated(highWatermark);
        pendingAcksAll.onReached(highWatermark);
        if (!followerWait.delaysResponses()) {
            pendingAcksLeader.onReached(durableOffset);
        }
    }

    /**
     * Fails all pending appends; this broker can no longer tell whether their records will survive.
     */
    void failAll(Rejection reason) {
        transactionStarts.failAll(reason);
        schemaWaits.failAll(reason);
        pendingAcksAll.failAll(reason);
        pendingAcksLeader.failAll(reason);
        backlog.onReplicated(Long.MAX_VALUE);
    }
}
