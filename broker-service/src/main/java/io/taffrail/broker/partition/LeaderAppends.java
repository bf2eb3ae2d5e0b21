package io.taffrail.broker.partition;

import io.taffrail.broker.replication.LeaderState;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Refused;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The appends of a partition, from their arrival to their answer: an append gathers with others of
 * the same turn of the loop, is written with them, and is answered when it is as safe as its
 * producer asks. Whether this broker leads is for {@link Lead} to say.
 *
 * <p>On the partition's loop, but for {@link #add}.
 */
final class LeaderAppends {

    private static final long PACE_CHECK_MS = 20;
    private static final int REJECTED_HEADERS_MAX = 256;

    private final PartitionId id;
    private final Loop loop;
    private final Clock clock;
    private final TopicTraffic traffic;
    private final DiskObserver disk;
    private final Lead lead;
    private final PendingAcks onAllReplicas = new PendingAcks();
    private final PendingAcks onLeader = new PendingAcks();
    private final ReplicationBacklog backlog = new ReplicationBacklog();
    private final AckTimeouts timeouts;
    private final FollowerWait followerWait;
    private final EarlyAppends earlyAppends;
    private final TransactionStarts transactionStarts;
    private final SchemaWaits schemaWaits;

    /**
     * Batches that found no log or too few replicas. The next ones of their producers must not
     * overtake them.
     */
    private final List<AppendRequest> rejectedHeaders = new ArrayList<>();

    private List<PendingAppend> gathered = new ArrayList<>();

    /** What appends meet at their partition. On the loop. */
    interface Lead {

        /** Opens the log where this broker leads and it is not open yet. */
        LeaderAccess access();

        /** See {@link LogUpkeep.Opener#defers}. */
        boolean defers(Runnable retry);

        /** The follower that writes must wait for, or -1. */
        int slowFollower(boolean hasBacklog);

        /** See {@link LeaderState#setOutrunning}. */
        void setOutrunning(boolean isOutrunning);

        boolean recompresses();

        /** Acknowledges the appends that are durable, if this broker still leads. */
        void acknowledge();

        /** The log has grown. */
        void onWritten(LeaderState state, PartitionLog log);
    }

    LeaderAppends(
            PartitionId id, PartitionPorts ports, TopicTraffic traffic, Loop loop, Lead lead) {
        this.id = id;
        this.loop = loop;
        this.clock = ports.clock();
        this.traffic = traffic;
        this.disk = ports.disk();
        this.lead = lead;
        this.timeouts = new AckTimeouts(id, loop, clock, onAllReplicas);
        this.followerWait = new FollowerWait(id, clock, traffic);
        this.earlyAppends = new EarlyAppends(ports.news(), loop, this::append);
        this.transactionStarts =
                new TransactionStarts(loop, ports.clock(), this::append, this::refuse);
        this.schemaWaits =
                new SchemaWaits(loop, ports.schemas()::catchUp, this::append, this::refuse);
    }

    /** Any thread. */
    void add(PendingAppend append) {
        loop.execute(() -> {
            gathered.add(append);
            if (gathered.size() == 1) {
                loop.whenIdle(this::hand);
            }
        });
    }

    private void hand() {
        if (lead.defers(this::hand)) {
            return;
        }
        if (waitsForFollower()) {
            if (!gathered.isEmpty()) {
                loop.schedule(PACE_CHECK_MS, this::hand);
            }
            return;
        }
        int count = ReplicationBacklog.turnSize(gathered, lead.recompresses());
        boolean hasMore = count < gathered.size();
        List<PendingAppend> batch = hasMore ? gathered.subList(0, count) : gathered;
        gathered =
                hasMore
                        ? new ArrayList<>(gathered.subList(count, gathered.size()))
                        : new ArrayList<>();
        if (earlyAppends.isAwaited()) {
            earlyAppends.hold(batch);
        } else {
            append(batch);
        }
        if (hasMore) {
            loop.execute(this::hand);
        }
    }

    private boolean waitsForFollower() {
        int follower = lead.slowFollower(backlog.isLarge());
        if (follower < 0) {
            return false;
        }
        gathered.removeIf(timeouts::rejectIfExpired);
        boolean wasDelaying = followerWait.delaysResponses();
        followerWait.hold(gathered, follower);
        if (followerWait.delaysResponses() && !wasDelaying) {
            respondWhenCaughtUp();
        }
        return gathered.isEmpty() || !followerWait.delaysResponses();
    }

    private void respondWhenCaughtUp() {
        boolean isOutrunning = lead.slowFollower(backlog.isLarge()) >= 0;
        lead.setOutrunning(isOutrunning);
        if (isOutrunning) {
            loop.schedule(PACE_CHECK_MS, this::respondWhenCaughtUp);
        } else {
            followerWait.end();
            lead.acknowledge();
        }
    }

    private void append(List<PendingAppend> batch) {
        switch (lead.access()) {
            case LeaderAccess.Granted(LeaderState state, PartitionLog log) -> {
                if (!rejectedHeaders.isEmpty()) {
                    log.onRejected(rejectedHeaders);
                    rejectedHeaders.clear();
                }
                long bytesBefore = state.hasFollowers() ? log.view().sizeInBytes() : 0;
                writeInTurn(state, log, batch);
                if (state.hasFollowers()) {
                    backlog.onWritten(
                            log.view().endOffset(), log.view().sizeInBytes() - bytesBefore);
                }
                lead.onWritten(state, log);
            }
            case LeaderAccess.NotLeading(Rejected refusal) -> refuseUnlessEarly(batch, refusal);
            case LeaderAccess.Impaired(Rejected refusal) -> {
                batch.forEach(append -> remember(append.request()));
                refuse(batch, refusal);
            }
        }
    }

    private void remember(AppendRequest request) {
        ByteBuffer batch = request.batches();
        int size = BatchHeader.SIZE_BYTES;
        if (batch.remaining() >= size
                && new BatchHeader().wrap(batch, batch.position()).hasProducerId()) {
            var header =
                    new AppendRequest(
                            ByteBuffer.allocate(size).put(0, batch, batch.position(), size),
                            request.origin());
            rejectedHeaders.remove(header);
            rejectedHeaders.add(header);
            if (rejectedHeaders.size() > REJECTED_HEADERS_MAX) {
                rejectedHeaders.removeFirst();
            }
        }
    }

    /** Refuses what came to one that does not lead, unless it turns out that it does by now. */
    private void refuseUnlessEarly(List<PendingAppend> batch, Rejected refusal) {
        boolean mayHelp =
                refusal.reason() == Rejection.NOT_LEADER_OR_FOLLOWER && !earlyAppends.isHeard();
        if (mayHelp) {
            earlyAppends.hold(batch);
        } else {
            refuse(batch, refusal);
        }
    }

    private void refuse(List<PendingAppend> batch, Rejected refusal) {
        traffic.onProduced(batch.size(), batch.size(), 0, 0);
        for (PendingAppend append : batch) {
            append.release().run();
            append.answer().accept(new Refused(refusal));
        }
    }

    /** All with one write, but for preconditions: they are judged when all before is written. */
    private void writeInTurn(LeaderState state, PartitionLog log, List<PendingAppend> batch) {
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

    /** Writes what may be written. What waits for a disk is answered by {@link #acknowledge}. */
    private void write(LeaderState state, PartitionLog log, List<PendingAppend> asked) {
        List<PendingAppend> begun =
                transactionStarts.isEmpty() ? asked : transactionStarts.letPass(asked);
        List<PendingAppend> batch = schemaWaits.isEmpty() ? begun : schemaWaits.letPass(begun);
        List<PendingAppend> admitted = admit(state, batch);
        List<AppendRequest> requests = new ArrayList<>(admitted.size());
        // Asked before the write, which leaves nothing remaining of them.
        int[] sizes = new int[admitted.size()];
        for (int i = 0; i < sizes.length; i++) {
            requests.add(admitted.get(i).request());
            sizes[i] = admitted.get(i).sizeInBytes();
        }
        long beganNs = clock.nanoTime();
        AppendResult[] results = log.appendAll(requests, state.leaderEpoch(), clock.nowMs());
        disk.onAppended(clock.nanoTime() - beganNs);
        count(batch.size(), admitted, sizes, results);
        for (int i = 0; i < results.length; i++) {
            PendingAppend append = admitted.get(i);
            ProducerTransaction transaction = append.transaction();
            if (transaction != null && isUnconfirmed(results[i])) {
                transactionStarts.hold(append, transaction);
                continue;
            }
            if (isOfUnknownSchema(append, results[i])) {
                schemaWaits.hold(append);
                continue;
            }
            append.release().run();
            switch (results[i]) {
                case Appended appended -> {
                    switch (append.acks()) {
                        case ALL -> {
                            onAllReplicas.add(append, appended);
                            timeouts.watch(append.deadlineNs());
                        }
                        case LEADER -> onLeader.add(append, appended);
                        case NONE -> append.answer().accept(appended);
                    }
                }
                case Refused refused -> append.answer().accept(refused);
            }
        }
    }

    private static boolean isUnconfirmed(AppendResult result) {
        return result instanceof Refused refused && refused.isUnconfirmed();
    }

    private boolean isOfUnknownSchema(PendingAppend append, AppendResult result) {
        return result instanceof Refused refused
                && refused.isOfUnknownSchema()
                && !schemaWaits.hasInformed(append);
    }

    /** Refuses what needs more in-sync replicas than there are, before it is written. */
    private List<PendingAppend> admit(LeaderState state, List<PendingAppend> batch) {
        if (state.hasEnoughInSync()) {
            return batch;
        }
        Rejected tooFew = tooFew(Rejection.NOT_ENOUGH_REPLICAS, state);
        List<PendingAppend> admitted = new ArrayList<>(batch.size());
        for (PendingAppend append : batch) {
            if (append.acks() == Acks.ALL) {
                remember(append.request());
                append.release().run();
                append.answer().accept(new Refused(tooFew));
            } else {
                admitted.add(append);
            }
        }
        return admitted;
    }

    private Rejected tooFew(Rejection reason, LeaderState state) {
        return new Rejected(
                reason,
                "%s has %d in-sync replicas, but min.insync.replicas is %d"
                        .formatted(id, state.isr().size(), state.neededInSync()));
    }

    /**
     * Below the minimum, a transaction's request does not wait for its timeout: it would hold up
     * the transaction's other partitions, and a retry is recognized as a duplicate.
     */
    void onIsrChanged(LeaderState state) {
        if (!state.hasEnoughInSync()) {
            onAllReplicas.failTransactional(
                    tooFew(Rejection.NOT_ENOUGH_REPLICAS_AFTER_APPEND, state));
        }
    }

    private void count(
            int asked, List<PendingAppend> appends, int[] sizes, AppendResult[] results) {
        long records = 0;
        long bytes = 0;
        int appended = 0;
        int held = 0;
        for (int i = 0; i < results.length; i++) {
            if (results[i] instanceof Appended done) {
                appended++;
                records += done.isDuplicate() ? 0 : done.lastOffset() - done.firstOffset() + 1;
                bytes += done.isDuplicate() ? 0 : sizes[i];
            } else if (isUnconfirmed(results[i]) || isOfUnknownSchema(appends.get(i), results[i])) {
                held++;
            }
        }
        traffic.onProduced(asked - held, asked - held - appended, records, bytes);
    }

    /**
     * Answers what is safe by now.
     *
     * @param highWatermark the end of what every in-sync replica has durably
     * @param durableOffset the end of what the leader has durably
     */
    void acknowledge(long highWatermark, long durableOffset) {
        backlog.onReplicated(highWatermark);
        onAllReplicas.onReached(highWatermark);
        if (!followerWait.delaysResponses()) {
            onLeader.onReached(durableOffset);
        }
    }

    /** Answers all that wait: whether what they appended survives is no longer ours to say. */
    void failAll(Rejected reason) {
        rejectedHeaders.clear();
        transactionStarts.failAll(reason);
        schemaWaits.failAll(reason);
        onAllReplicas.failAll(reason);
        onLeader.failAll(reason);
        backlog.onReplicated(Long.MAX_VALUE);
    }
}
