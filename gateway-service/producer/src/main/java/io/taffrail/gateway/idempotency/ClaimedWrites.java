package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.gateway.transaction.RejectingPartitions;
import io.taffrail.gateway.transaction.TopicRecord;
import io.taffrail.gateway.transaction.TransactionFailure;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.gateway.transaction.WaitingWriteQueue;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.KeyedOutcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the requests whose records fit into one batch, with two commits: a {@link Claim} of their
 * keys, and the batch. A partition has one claim at a time, because its leader remembers only a
 * producer's last epoch. The requests that arrive meanwhile share the next. Owned by the loop.
 */
final class ClaimedWrites {

    /** Keeps a claim, whose positions take less space than their records, within one batch. */
    private static final int GROUP_BYTES_MAX = 1 << 20;

    /** The next epoch is for its fence. */
    private static final short EPOCH_MAX = Short.MAX_VALUE - 1;

    private static final int DEADLINE_CHECK_MS = 100;

    private static final Rejection NOT_STARTED =
            new Rejection(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "this write was not started, because its idempotency key could not be stored in time: retry");

    private final TransactionPorts ports;
    private final ClaimPorts cluster;
    private final KeyLogWriter log;
    private final ClaimFences fences;
    private final Owner owner;
    private final RejectingPartitions rejecting;

    /** Only partitions with requests. */
    private final Map<TopicPartition, Lane> lanes = new LinkedHashMap<>();

    /** The claims whose tombstones are not in the log yet. */
    private final Set<ProducerIdentity> open = new HashSet<>();

    private long producerId = -1;
    private int nextEpoch = EPOCH_MAX + 1;
    private boolean awaitsProducerId;
    private boolean isStarted;
    private boolean isCheckScheduled;
    private boolean isClosed;

    /** The partition of the keys. */
    interface Owner {

        /** Whether a dequeued write must still be run. If not, it is already complete. */
        boolean isNeeded(PendingWrite write);

        /** Reports whether no record before that offset has a key of the group. */
        void confirm(List<PendingWrite> group, long claimOffset, Consumer<Boolean> mayWrite);

        void onEntry(KeyHash key, long offset);

        /** The write's records will never be in the log. */
        void rejected(PendingWrite write, Rejection why);
    }

    ClaimedWrites(
            TransactionPorts ports,
            ClaimPorts cluster,
            KeyLogWriter log,
            ClaimFences fences,
            Owner owner) {
        this.ports = ports;
        this.cluster = cluster;
        this.log = log;
        this.fences = fences;
        this.owner = owner;
        this.rejecting = new RejectingPartitions(ports);
    }

    /** Whether one batch writes it atomically. */
    boolean accepts(AtomicWrite write) {
        List<TopicRecord> records = write.records();
        if (records.isEmpty()
                || !write.nextOffsets().isEmpty()
                || cluster.image().get().rulesLevel() < RulesLevels.CLAIMED_KEYS) {
            return false;
        }
        TopicPartition partition = records.getFirst().partition();
        return records.size() == 1
                || (write.weightBytes() <= groupBytesMax(partition)
                        && records.stream().allMatch(each -> each.partition().equals(partition)));
    }

    private int groupBytesMax(TopicPartition partition) {
        int batchBytes = ports.batchBytesMax().applyAsInt(partition.topic());
        return Math.min(GROUP_BYTES_MAX, batchBytes - BatchHeader.SIZE_BYTES);
    }

    boolean isOwn(ProducerIdentity claimId) {
        return open.contains(claimId);
    }

    void add(PendingWrite write) {
        long waitingBytes = 0;
        for (Lane each : lanes.values()) {
            waitingBytes +=
                    each.queue.bytes() + (each.current == null ? 0 : each.current.batch.limit());
        }
        if (waitingBytes > ports.limits().waitingBytesMax()) {
            owner.rejected(write, ports.limits().full(waitingBytes));
            return;
        }
        Lane lane =
                lanes.computeIfAbsent(write.write().records().getFirst().partition(), Lane::new);
        lane.queue.add(write);
        lane.advanceWhenIdle();
        checkDeadlinesLater();
    }

    /** Called when the keys have been read. */
    void start() {
        isStarted = true;
        advanceAll();
    }

    /** Batches that were sent still get their responses. */
    void close() {
        isClosed = true;
        for (Lane lane : List.copyOf(lanes.values())) {
            lane.advance();
            if (lane.current != null && !lane.current.awaitsBatch) {
                lane.current.abandon();
            }
        }
    }

    private void advanceAll() {
        List.copyOf(lanes.values()).forEach(Lane::advance);
    }

    private void checkDeadlinesLater() {
        if (!isCheckScheduled && !isClosed && !lanes.isEmpty()) {
            isCheckScheduled = true;
            ports.loop()
                    .schedule(
                            DEADLINE_CHECK_MS,
                            () -> {
                                isCheckScheduled = false;
                                List.copyOf(lanes.values()).forEach(Lane::checkDeadlines);
                                checkDeadlinesLater();
                            });
        }
    }

    private void requestProducerId() {
        if (!awaitsProducerId) {
            awaitsProducerId = true;
            cluster.producerIds()
                    .get()
                    .thenAccept(response -> ports.loop().execute(() -> onProducerId(response)));
        }
    }

    private void onProducerId(CallResult<ProducerIdentity> response) {
        awaitsProducerId = false;
        response.accept(
                identity -> {
                    producerId = identity.id();
                    nextEpoch = 0;
                },
                why -> lanes.values().forEach(lane -> lane.rejectWaiting(why)));
        advanceAll();
    }

    /** The requests for one partition. */
    private final class Lane {
        final TopicPartition partition;
        final WaitingWriteQueue<PendingWrite> queue = new WaitingWriteQueue<>();
        @Nullable Attempt current;
        private boolean isGathering;

        Lane(TopicPartition partition) {
            this.partition = partition;
        }

        /** Lets the requests in the loop's queue join the claim. */
        void advanceWhenIdle() {
            if (!isGathering && current == null) {
                isGathering = true;
                ports.loop()
                        .whenIdle(() -> {
                            isGathering = false;
                            advance();
                        });
            }
        }

        void advance() {
            if (isClosed) {
                rejectWaiting(IdempotencyErrors.moved());
            }
            while (isStarted && current == null && !queue.isEmpty()) {
                if (nextEpoch > EPOCH_MAX) {
                    requestProducerId();
                    return;
                }
                List<PendingWrite> group =
                        queue.next(groupBytesMax(partition)).stream()
                                .filter(owner::isNeeded)
                                .toList();
                if (!group.isEmpty()) {
                    begin(group);
                }
            }
            if (current == null && queue.isEmpty()) {
                lanes.remove(partition, this);
            }
        }

        private void begin(List<PendingWrite> group) {
            Rejection why = rejection();
            TopicImage topic = cluster.image().get().topic(partition.topic());
            if (why == null && topic != null) {
                current = new Attempt(this, topic.id(), group);
                current.claim();
                return;
            }
            Rejection cause =
                    why != null
                            ? why
                            : new Rejection(
                                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                                    "partition " + partition + " does not exist");
            group.forEach(write -> owner.rejected(write, cause));
        }

        private @Nullable Rejection rejection() {
            Rejection why = rejecting.rejection(partition);
            return why == null ? log.failure() : why;
        }

        void rejectWaiting(Rejection why) {
            queue.takeAll().forEach(write -> owner.rejected(write, why));
        }

        void checkDeadlines() {
            if (current != null) {
                current.checkDeadlines();
                if (rejection() instanceof Rejection why) {
                    rejectWaiting(why);
                }
            }
            queue.expired(ports).forEach(write -> owner.rejected(write, NOT_STARTED));
            advance();
        }
    }

    /** One claim, from its record to its outcome. */
    private final class Attempt {
        private final Lane lane;
        private final List<PendingWrite> group;
        private final ByteBuffer batch;
        private final Claim claim;
        private Rejection delay = NOT_STARTED;
        boolean awaitsBatch;

        Attempt(Lane lane, UUID topicId, List<PendingWrite> group) {
            this.lane = lane;
            this.group = group;
            var id = new ProducerIdentity(producerId, (short) nextEpoch++);
            var writer =
                    new BatchWriter(Compression.NONE, Integer.MAX_VALUE)
                            .producer(id.id(), id.epoch(), 0);
            List<KeyEntry> entries = group.stream().map(write -> append(write, writer)).toList();
            this.batch = writer.build();
            this.claim = new Claim(id, lane.partition, topicId, ports.clock().nowMs(), entries);
        }

        private KeyEntry append(PendingWrite write, BatchWriter writer) {
            List<TopicRecord> records = write.write().records();
            var positions = new RecordPositions(records.size());
            for (int i = 0; i < records.size(); i++) {
                NewRecord record = records.get(i).record();
                positions.set(
                        i, lane.partition.partition(), writer.recordCount(), record.timestampMs());
                writer.append(record.timestampMs(), record.key(), record.value(), record.headers());
            }
            return new KeyEntry(write.key, write.fingerprint, positions.toBytes());
        }

        void claim() {
            open.add(claim.id());
            log.begin(
                    claim,
                    offset -> owner.confirm(group, offset, this::onConfirmed),
                    why -> fail(TransactionFailure.ofAll(why)));
        }

        private void onConfirmed(boolean mayWrite) {
            if (isClosed || !mayWrite || group.stream().anyMatch(write -> write.result.isDone())) {
                fail(
                        TransactionFailure.ofAll(
                                new Rejection(
                                        ErrorCode.TRANSACTION_ABORTABLE,
                                        "another gateway may have written the same idempotency key: retry")));
                return;
            }
            awaitsBatch = true;
            delay = IdempotencyErrors.unconfirmed(lane.partition);
            cluster.writer()
                    .produce(
                            lane.partition,
                            batch,
                            ProduceAcks.ALL,
                            ports.limits().requestTimeoutMs())
                    .thenAccept(response -> ports.loop().execute(() -> onResponse(response)));
        }

        private void onResponse(CallResult<Produced> response) {
            awaitsBatch = false;
            response.accept(this::succeed, this::onRejected);
        }

        private void onRejected(Rejection why) {
            var failure = new TransactionFailure(why, lane.partition, null);
            if (!why.reason().mayHaveAppended()) {
                fail(failure);
            } else if (isClosed) {
                abandon();
            } else {
                fences.resolve(
                        claim, found -> found.ifPresentOrElse(this::succeed, () -> fail(failure)));
            }
        }

        private void succeed(Produced at) {
            List<KeyEntry> entries = claim.entriesAt(at);
            end(entries);
            for (int i = 0; i < group.size(); i++) {
                PendingWrite write = group.get(i);
                write.stored = entries.get(i);
                write.result.complete(
                        CallResult.of(new KeyedOutcome(false, entries.get(i).places())));
            }
            leave();
        }

        /** The batch is not in the log, and never will be. */
        private void fail(TransactionFailure failure) {
            end(List.of());
            rejecting.onFailure(failure);
            List<PendingWrite> awaited = new ArrayList<>();
            for (PendingWrite write : group) {
                if (write.result.isDone()) {
                    owner.rejected(write, failure.why());
                } else {
                    awaited.add(write);
                }
            }
            lane.queue
                    .settle(awaited, failure)
                    .forEach(write -> owner.rejected(write, failure.of(write.write())));
            leave();
        }

        private void end(List<KeyEntry> entries) {
            ProducerIdentity id = claim.id();
            log.end(claim, entries, owner::onEntry, () -> open.remove(id));
        }

        private void leave() {
            lane.current = null;
            lane.advanceWhenIdle();
        }

        /** The keys stay in use until the outcome is known. */
        void checkDeadlines() {
            for (PendingWrite write : group) {
                if (ports.hasPassed(write.untilNs())) {
                    write.result.complete(CallResult.failure(delay));
                }
            }
        }

        /** The next owner finds the outcome. */
        void abandon() {
            var unknown =
                    new Rejection(ErrorCode.REQUEST_TIMED_OUT, IdempotencyErrors.moved().message());
            group.forEach(write -> write.result.complete(CallResult.failure(unknown)));
        }
    }
}
