package io.taffrail.gateway.transaction;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.transaction.Trouble.Kind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Groups writes into shared transactions: writes that arrive while transactions are in progress are
 * collected for the next one. Each transactional id runs one transaction at a time, and is
 * initialized on demand. Confined to its event loop.
 */
public final class GroupCommit<W extends WaitingWrite> {

    private static final int WAKE_MS = 20;

    /** How long to wait for the clients of the previous transaction to send their next writes. */
    private static final int RETURN_MS = 2;

    /**
     * The delay before the main id is retried. A successor initializes only the main id, so an open
     * transaction of a spare id lasts until it times out.
     */
    private static final int SPARE_MS = 10_000;

    private static final Rejected NOT_STARTED =
            new Rejected(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "this transaction was not started, because other transactions took too long: retry");

    private final TransactionPorts ports;
    private final CommitSteps<W> steps;
    private final List<Producer> producers;
    private final boolean isEager;
    private final WritesInLine<W> line = new WritesInLine<>();
    private final RejectingPartitions rejecting = new RejectingPartitions();
    private Rejected obstacle = NOT_STARTED;
    private boolean isGathering;
    private boolean isWaiting;
    private boolean isAwake;
    private boolean isOver;

    /** A transactional id, and the spare that replaces it while it is blocked. */
    private static final class Producer {
        final String mainId;

        /** 0 for the main id. */
        int spare;

        long begunNs;
        boolean isBusy;
        boolean hasFailedToBegin;
        @Nullable ProducerIdentity identity;
        int lastWrites;
        long lastEndNs;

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
    public GroupCommit(
            TransactionPorts ports, List<String> ids, boolean isEager, CommitSteps<W> steps) {
        this.ports = ports;
        this.steps = steps;
        this.isEager = isEager;
        this.producers = ids.stream().map(Producer::new).toList();
        if (isEager) {
            goOn();
        }
    }

    /** Queues a write. Its result is reported through {@link CommitSteps}. */
    public void add(W write) {
        if (isOver) {
            steps.refused(write, gone());
        } else if (line.bytes() > ports.limits().waitingBytesMax()) {
            steps.refused(write, full());
        } else {
            line.add(write);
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
                        goOn();
                    });
        }
    }

    /** Like {@link #add}, but at the front of the queue. */
    public void putBack(List<W> writes) {
        line.putBack(writes);
        goOn();
    }

    /** Rejects queued and future writes. A transaction in progress runs to completion. */
    public void close() {
        isOver = true;
        goOn();
    }

    private void goOn() {
        if (isOver) {
            line.takeAll().forEach(write -> steps.refused(write, gone()));
            return;
        }
        line.expired(ports).forEach(write -> steps.refused(write, obstacle));
        while (!line.isEmpty()) {
            Producer ready = producers.stream().filter(Producer::isReady).findFirst().orElse(null);
            if (ready == null) {
                break;
            }
            if (areMoreExpected(ready)) {
                awaitMore();
                return;
            }
            List<W> group = line.next().stream().filter(this::isToRun).toList();
            if (!group.isEmpty()) {
                run(ready, Objects.requireNonNull(ready.identity), group);
            }
        }
        if (!line.isEmpty() || isEager) {
            beginIdle();
        }
        if (!line.isEmpty()) {
            wakeLater();
        }
    }

    /** An unavailable partition also rejects the abort marker, which would block the id. */
    private boolean isToRun(W write) {
        if (!steps.isNeeded(write)) {
            return false;
        }
        long nowNs = ports.clock().nanoTime();
        for (TopicRecord record : write.write().records()) {
            TopicPartition partition = record.partition();
            Rejected why =
                    ports.isUnwritable().test(partition)
                            ? Trouble.ofUnwritable(partition).why()
                            : rejecting.rejection(partition, nowNs);
            if (why != null) {
                steps.refused(write, why);
                return false;
            }
        }
        return true;
    }

    /**
     * Clients that wait for each response send their next writes at about the same time. Otherwise
     * the first would start a transaction alone, and all others would wait for it.
     */
    private boolean areMoreExpected(Producer producer) {
        return line.size() < producer.lastWrites
                && !ports.isOver(producer.lastEndNs + RETURN_MS * TransactionPorts.NS_PER_MS);
    }

    private void awaitMore() {
        if (!isWaiting) {
            isWaiting = true;
            ports.loop()
                    .schedule(
                            1,
                            () -> {
                                isWaiting = false;
                                goOn();
                            });
        }
    }

    /** Schedules a wake-up to expire writes and to retry a failed initialization. */
    private void wakeLater() {
        if (!isAwake) {
            isAwake = true;
            ports.loop()
                    .schedule(
                            WAKE_MS,
                            () -> {
                                isAwake = false;
                                goOn();
                            });
        }
    }

    /**
     * An id can be blocked by its last transaction for a long time, so the next id is tried too.
     */
    private void beginIdle() {
        for (Producer producer : producers) {
            if (!producer.isBusy) {
                begin(producer);
                if (!producer.hasFailedToBegin) {
                    return;
                }
            }
        }
    }

    private void begin(Producer producer) {
        if (producer.identity != null) {
            return;
        }
        producer.isBusy = true;
        ports.transactions()
                .begin(producer.id(), ports.limits().transactionTimeoutMs())
                .thenAccept(answer -> ports.loop().execute(() -> onBegun(producer, answer)));
    }

    private void onBegun(Producer producer, Answer<ProducerIdentity> answer) {
        producer.hasFailedToBegin = answer instanceof Answer.Refused<ProducerIdentity>;
        switch (answer) {
            case Answer.Given<ProducerIdentity>(ProducerIdentity identity) -> {
                producer.identity = identity;
                obstacle = NOT_STARTED;
                producer.begunNs = ports.clock().nanoTime();
                steps.begun(() -> {
                    producer.isBusy = false;
                    goOn();
                });
            }
            case Answer.Refused<ProducerIdentity>(Rejected why) -> {
                producer.isBusy = false;
                obstacle = why;
                if (why.reason() == ErrorCode.CONCURRENT_TRANSACTIONS) {
                    useNextId(producer);
                }
                if (Trouble.kind(why.reason()) == Kind.FINAL) {
                    line.takeAll().forEach(write -> steps.refused(write, why));
                }
                wakeLater();
            }
        }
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
        private List<Places> places = List.of();
        private @Nullable PartitionRecords last;

        Running(Producer producer, ProducerIdentity identity, List<W> group, GatheredWrites work) {
            this.producer = producer;
            this.identity = identity;
            this.group = group;
            this.work = work;
        }

        @Override
        public @Nullable PartitionRecords records() {
            places = work.places();
            last = steps.last(group, places, identity);
            return last;
        }

        @Override
        public void confirm(Consumer<Boolean> mayCommit) {
            steps.confirm(group, Objects.requireNonNull(last), mayCommit);
        }

        void onEnd(Ended ended) {
            producer.identity = ended.next();
            producer.isBusy = false;
            producer.lastWrites = group.size();
            producer.lastEndNs = ports.clock().nanoTime();
            Trouble trouble = ended.trouble();
            switch (ended.result()) {
                case COMMITTED -> {
                    ports.onCommitted().accept(ports.clock().nanoTime() - startNs);
                    steps.committed(group, places, last);
                    long returnNs = producer.begunNs + SPARE_MS * TransactionPorts.NS_PER_MS;
                    if (producer.spare > 0 && ports.isOver(returnNs)) {
                        producer.spare = 0;
                        producer.identity = null;
                    }
                }
                case ABORTED, BLOCKED -> {
                    if (ended.result() == Ended.Result.BLOCKED) {
                        useNextId(producer);
                    }
                    Trouble met = Objects.requireNonNull(trouble);
                    rejecting.onTrouble(met, ports.clock().nanoTime());
                    line.settle(group, met)
                            .forEach(write -> steps.refused(write, met.of(write.write())));
                }
                case UNKNOWN -> steps.undecided(group, Objects.requireNonNull(trouble).why());
            }
            goOn();
        }
    }

    private Rejected full() {
        return new Rejected(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                "the gateway is buffering "
                        + line.bytes()
                        + " bytes of writes that are waiting for a transaction, and the limit is "
                        + ports.limits().waitingBytesMax()
                        + ": retry in a second");
    }

    private static Rejected gone() {
        return new Rejected(
                ErrorCode.NOT_COORDINATOR,
                "another gateway now handles this request: send it there");
    }
}
