package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.transaction.TransactionFailure.Kind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Groups writes into shared transactions: writes that arrive while transactions are in progress are
 * collected for the next one. Each transactional id runs one transaction at a time, and is
 * initialized on demand. Confined to its event loop.
 */
public final class TransactionBatcher<W extends WaitingWrite> {

    private static final int WAKE_MS = 20;

    /** The limits of the wait for the clients of the previous transaction. */
    private static final long LINGER_NS_MIN = 2 * TransactionPorts.NS_PER_MS;

    private static final long LINGER_NS_MAX = 6 * TransactionPorts.NS_PER_MS;

    /**
     * The delay before the main id is retried. A successor initializes only the main id, so an open
     * transaction of a spare id lasts until it times out.
     */
    private static final int SPARE_MS = 10_000;

    private static final Rejection NOT_STARTED =
            new Rejection(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "this transaction was not started, because other transactions took too long: retry");

    private final TransactionPorts ports;
    private final CommitSteps<W> steps;
    private final List<Producer> producers;
    private final boolean isEager;
    private final WaitingWriteQueue<W> queue = new WaitingWriteQueue<>();
    private final RejectingPartitions rejecting;
    private Rejection timeoutRejection = NOT_STARTED;
    private boolean isGathering;
    private boolean isWaiting;
    private boolean isWakeUpScheduled;
    private boolean isClosed;

    /** A transactional id, and the spare that replaces it while it is blocked. */
    private static final class Producer {
        final String mainId;

        /** 0 for the main id. */
        int spare;

        long initializedNs;
        boolean isBusy;
        boolean hasFailedToInitialize;
        @Nullable ProducerIdentity identity;
        int lastWrites;
        long lingerUntilNs;

        Producer(String mainId) {
            this.mainId = mainId;
        }

        String id() {
            return spare == 0 ? mainId : mainId + "-spare-" + spare;
        }

        boolean isReady() {
            return !isBusy && identity != null;
        }
    }

    /**
     * @param ids transactional ids that nothing else uses
     * @param isEager whether to initialize before the first write arrives
     */
    public TransactionBatcher(
            TransactionPorts ports, List<String> ids, boolean isEager, CommitSteps<W> steps) {
        this.ports = ports;
        this.steps = steps;
        this.rejecting = new RejectingPartitions(ports);
        this.isEager = isEager;
        this.producers = ids.stream().map(Producer::new).toList();
        if (isEager) {
            advance();
        }
    }

    /** Queues a write. Its result is reported through {@link CommitSteps}. */
    public void add(W write) {
        if (isClosed) {
            steps.rejected(write, notCoordinator());
        } else if (queue.bytes() > ports.limits().waitingBytesMax()) {
            steps.rejected(write, ports.limits().full(queue.bytes()));
        } else {
            queue.add(write);
            gather();
        }
    }

    /**
     * Waits until the loop is idle, so that writes in its task queue can join the same transaction.
     */
    private void gather() {
        if (!isGathering) {
            isGathering = true;
            ports.loop()
                    .whenIdle(() -> {
                        isGathering = false;
                        advance();
                    });
        }
    }

    /** Like {@link #add}, but at the front of the queue. */
    public void requeue(List<W> writes) {
        queue.requeue(writes);
        advance();
    }

    /** Rejects queued and future writes. A transaction in progress runs to completion. */
    public void close() {
        isClosed = true;
        advance();
    }

    private void advance() {
        if (isClosed) {
            queue.takeAll().forEach(write -> steps.rejected(write, notCoordinator()));
            return;
        }
        queue.expired(ports).forEach(write -> steps.rejected(write, timeoutRejection));
        while (!queue.isEmpty()) {
            Producer ready = producers.stream().filter(Producer::isReady).findFirst().orElse(null);
            if (ready == null) {
                break;
            }
            if (areMoreExpected(ready)) {
                awaitMore();
                return;
            }
            List<W> group = queue.next().stream().filter(this::shouldRun).toList();
            if (!group.isEmpty()) {
                run(ready, Objects.requireNonNull(ready.identity), group);
            }
        }
        if (!queue.isEmpty() || isEager) {
            initializeIdle();
        }
        if (!queue.isEmpty()) {
            wakeLater();
        }
    }

    /** An unavailable partition also rejects the abort marker, which would block the id. */
    private boolean shouldRun(W write) {
        if (!steps.isNeeded(write)) {
            return false;
        }
        for (TopicRecord record : write.write().records()) {
            Rejection why = rejecting.rejection(record.partition());
            if (why != null) {
                steps.rejected(write, why);
                return false;
            }
        }
        return true;
    }

    /**
     * Clients that wait for each response send their next writes at about the same time. Otherwise
     * the first would start a transaction alone, and all others would wait for it. Waiting longer
     * than a transaction takes would gain nothing.
     */
    private boolean areMoreExpected(Producer producer) {
        return queue.size() < producer.lastWrites && !ports.hasPassed(producer.lingerUntilNs);
    }

    private void awaitMore() {
        if (!isWaiting) {
            isWaiting = true;
            ports.loop()
                    .schedule(
                            1,
                            () -> {
                                isWaiting = false;
                                advance();
                            });
        }
    }

    /** Schedules a wake-up to expire writes and to retry a failed initialization. */
    private void wakeLater() {
        if (!isWakeUpScheduled) {
            isWakeUpScheduled = true;
            ports.loop()
                    .schedule(
                            WAKE_MS,
                            () -> {
                                isWakeUpScheduled = false;
                                advance();
                            });
        }
    }

    /**
     * An id can be blocked by its last transaction for a long time, so the next id is tried too.
     */
    private void initializeIdle() {
        for (Producer producer : producers) {
            if (!producer.isBusy) {
                initialize(producer);
                if (!producer.hasFailedToInitialize) {
                    return;
                }
            }
        }
    }

    private void initialize(Producer producer) {
        if (producer.identity != null) {
            return;
        }
        producer.isBusy = true;
        ports.transactions()
                .begin(producer.id(), ports.limits().transactionTimeoutMs())
                .thenAccept(
                        response -> ports.loop().execute(() -> onInitialized(producer, response)));
    }

    private void onInitialized(Producer producer, CallResult<ProducerIdentity> response) {
        producer.hasFailedToInitialize = response instanceof CallResult.Failure<ProducerIdentity>;
        switch (response) {
            case CallResult.Success<ProducerIdentity>(ProducerIdentity identity) -> {
                producer.identity = identity;
                timeoutRejection = NOT_STARTED;
                producer.initializedNs = ports.clock().nanoTime();
                steps.initialized(() -> {
                    producer.isBusy = false;
                    advance();
                });
            }
            case CallResult.Failure<ProducerIdentity>(Rejection why) -> {
                producer.isBusy = false;
                timeoutRejection = why;
                if (why.reason() == ErrorCode.CONCURRENT_TRANSACTIONS) {
                    useNextId(producer);
                }
                if (TransactionFailure.kind(why.reason()) == Kind.FINAL) {
                    queue.takeAll().forEach(write -> steps.rejected(write, why));
                }
                wakeLater();
            }
        }
    }

    /** When one id has expired, the others have too, and a write must not fail on each in turn. */
    private void forgetIdleIdentities() {
        producers.stream().filter(Producer::isReady).forEach(each -> each.identity = null);
    }

    private void useNextId(Producer producer) {
        producer.spare = (producer.spare + 1) % (1 + steps.spareIds());
    }

    private void run(Producer producer, ProducerIdentity identity, List<W> group) {
        producer.isBusy = true;
        var work =
                new GatheredWrites(
                        group.stream().map(WaitingWrite::write).toList(),
                        identity,
                        ports.batchBytesMax());
        var run = new Running(producer, identity, group, work);
        new TransactionRun(ports, producer.id(), identity, work, run, run::onEnd)
                .start(steps.lastPartition());
    }

    /** A transaction in progress and the writes that wait for it. */
    private final class Running implements TransactionRun.Last {
        private final Producer producer;
        private final ProducerIdentity identity;
        private final List<W> group;
        private final GatheredWrites work;
        private final long startNs = ports.clock().nanoTime();
        private List<RecordPositions> positions = List.of();
        private @Nullable PartitionRecords last;

        Running(Producer producer, ProducerIdentity identity, List<W> group, GatheredWrites work) {
            this.producer = producer;
            this.identity = identity;
            this.group = group;
            this.work = work;
        }

        @Override
        public @Nullable PartitionRecords records() {
            positions = work.positions();
            last = steps.last(group, positions, identity);
            return last;
        }

        @Override
        public void confirm(Consumer<Boolean> mayCommit) {
            steps.confirm(group, Objects.requireNonNull(last), mayCommit);
        }

        void onEnd(TransactionEnd ended) {
            producer.identity = ended.next();
            producer.isBusy = false;
            producer.lastWrites = group.size();
            long nowNs = ports.clock().nanoTime();
            producer.lingerUntilNs =
                    nowNs + Math.clamp(nowNs - startNs, LINGER_NS_MIN, LINGER_NS_MAX);
            TransactionFailure failure = ended.failure();
            switch (ended.result()) {
                case COMMITTED -> {
                    ports.onCommitted().accept(nowNs - startNs);
                    steps.committed(group, positions, last);
                    long returnNs = producer.initializedNs + SPARE_MS * TransactionPorts.NS_PER_MS;
                    if (producer.spare > 0 && ports.hasPassed(returnNs)) {
                        producer.spare = 0;
                        producer.identity = null;
                    }
                }
                case ABORTED, BLOCKED -> {
                    if (ended.result() == TransactionEnd.Result.BLOCKED) {
                        useNextId(producer);
                    }
                    TransactionFailure cause = Objects.requireNonNull(failure);
                    if (cause.why().reason() == ErrorCode.INVALID_PRODUCER_ID_MAPPING) {
                        forgetIdleIdentities();
                    }
                    rejecting.onFailure(cause);
                    queue.settle(group, cause)
                            .forEach(write -> steps.rejected(write, cause.of(write.write())));
                }
                case UNKNOWN -> steps.undecided(group, Objects.requireNonNull(failure).why());
            }
            advance();
        }
    }

    private static Rejection notCoordinator() {
        return new Rejection(
                ErrorCode.NOT_COORDINATOR,
                "another gateway now handles this request: send it there");
    }
}
