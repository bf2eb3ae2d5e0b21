package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.LargeBatchMemory;
import io.taffrail.gateway.clusterclient.QueueSession;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.Receipt;
import io.taffrail.gateway.clusterclient.Received;
import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.delivery.DeliveryMemory;
import io.taffrail.gateway.delivery.DeliveryMemory.Priority;
import io.taffrail.gateway.delivery.DeliveryMemory.Reservation;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.gateway.delivery.Omission;
import io.taffrail.gateway.delivery.WebhookDelivery;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.queue.QueueWorker;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.WorkerSession;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Locks a webhook's records, and encodes those for which it has memory. Not for concurrent use. */
final class DeliverySource {

    /** This is also how long an unreachable gateway's records wait for its successor. */
    static final long LOCK_MS = 30_000;

    private static final int FETCH_BYTES = 256 * 1024;
    private static final int DELIVERY_OVERHEAD_BYTES = 384;

    /** The most records that a fetch adds for those that will not be sent. */
    private static final int OMITTED_RECORDS_MAX = 500;

    private static final Settlement POSTPONE = new Settlement(Action.RETURN, 250);

    private final QueueServices services;
    private final QueueSession session;
    private final Webhook webhook;
    private final Conditions conditions;
    private final DeliveryLog log;
    private final Routing routing;
    private final DeliveryMemory.Account memory;
    private final Settlements settlements;
    private final FailingRecords failing;
    private volatile long missingBytes;
    private int omitted;
    private boolean isPrepared;

    DeliverySource(
            WebhookWorker worker, Webhook webhook, DeliveryMemory.Account memory, Outlet outlet) {
        this.services = worker.services;
        this.session = worker.queue.open();
        this.webhook = webhook;
        this.conditions = worker.conditions;
        this.memory = memory;
        this.settlements = worker.settlements;
        this.failing = worker.failing;
        this.log = outlet.log;
        this.routing =
                new Routing(
                        webhook.id().topic(),
                        services.schemas(),
                        outlet.targets == null ? null : outlet.targets.table);
    }

    /** False while there is still no memory for the record that was last returned to the queue. */
    boolean hasRoom(Priority priority) {
        return missingBytes == 0 || memory.hasRoom(missingBytes, priority);
    }

    CallResult<List<WebhookDelivery>> receive(int recordsMax, Priority priority)
            throws InterruptedException {
        // Otherwise records would be sent undecoded, and never be redelivered.
        if (services.schemas().state() == null) {
            return CallResult.failure(
                    ErrorCode.LEADER_NOT_AVAILABLE,
                    "this gateway has not read topic %s yet: check that its leader is up"
                            .formatted(StateTopics.SCHEMAS));
        }
        // Records are not locked while the targets are being loaded.
        if (!isPrepared && prepare() instanceof CallResult.Failure<Done>(Rejection why)) {
            return CallResult.failure(why);
        }
        int wanted = recordsMax + Math.min(OMITTED_RECORDS_MAX, 2 * omitted);
        omitted = 0;
        try (ReservedMemory heap = services.memory().reading().takeInProgress(FETCH_BYTES);
                var large = new LargeBatchMemory().releasing(heap::close)) {
            var lockedMs = new AtomicLong();
            missingBytes = 0;
            return QueueWorker.receiveWithin(
                            large,
                            room -> {
                                lockedMs.set(services.monotonicMs());
                                return session.receive(wanted, FETCH_BYTES, LOCK_MS, room);
                            },
                            receipts ->
                                    receipts.forEach(
                                            each -> settlements.add(each, Settlement.RETURN)))
                    .flatMap(received -> encode(received, lockedMs.get(), priority, heap));
        }
    }

    /** Whether the last receive has finished records without a delivery. */
    boolean hasOmitted() {
        return omitted > 0;
    }

    private CallResult<Done> prepare() {
        CallResult<Done> result = conditions.filter().flatMap(routing::refresh);
        isPrepared = result instanceof CallResult.Success<Done>;
        return result;
    }

    /** Returns the unsettled records to the queue. */
    CompletableFuture<?> close() {
        return session.close(WorkerSession.Step.RETURN);
    }

    private CallResult<List<WebhookDelivery>> encode(
            Received received, long lockedMs, Priority priority, ReservedMemory heap) {
        if (!received.parts().isEmpty()
                && prepare() instanceof CallResult.Failure<Done>(Rejection why)) {
            received.jobs().forEach(job -> settlements.add(job.receipt(), Settlement.RETURN));
            return CallResult.failure(why);
        }
        var encoder = new Encoder(lockedMs, priority);
        CorruptBatchException failure = null;
        for (Received.Part part : received.parts()) {
            try {
                encoder.add(part, heap);
            } catch (CorruptBatchException e) {
                // The locks of damaged records are left to expire, so that the delivery limit
                // applies.
                if (e.isCodecMissing()) {
                    encoder.returnRest();
                }
                failure = e;
            }
        }
        return failure != null && encoder.deliveries.isEmpty()
                ? CallResult.failure(Read.corrupt(failure))
                : CallResult.of(encoder.deliveries);
    }

    private final class Encoder {
        final List<WebhookDelivery> deliveries = new ArrayList<>();
        private final long lockedMs;
        private final Priority priority;

        /** The jobs of the current part that are not encoded yet. */
        private List<Job> left = List.of();

        Encoder(long lockedMs, Priority priority) {
            this.lockedMs = lockedMs;
            this.priority = priority;
        }

        void add(Received.Part part, ReservedMemory heap) throws CorruptBatchException {
            left = part.jobs();
            Receipt first =
                    Objects.requireNonNull(
                            Receipt.decode(left.getFirst().receipt(), webhook.id().group()));
            Read.Records all = part.batches();
            var messages =
                    new Messages(
                            first.topicId(),
                            all.partition(),
                            services.schemas(),
                            webhook.format().isValueOnly());
            while (!left.isEmpty() && missingBytes == 0) {
                FetchedChunk chunk =
                        FetchedChunk.of(
                                new Read.Records(
                                        all.partition(),
                                        all.fetched(),
                                        left.getFirst().offset(),
                                        all.nextOffset()),
                                services.schemas());
                heap.adjust(Math.max(heap.bytes(), chunk.heapBytes()));
                BitSet records = QueueWorker.recordsOf(left, chunk);
                var jobs = left.iterator();
                chunk.walk(records, (_, record) -> take(jobs.next(), record, messages));
                left = left.subList(records.cardinality(), left.size());
            }
            returnRest();
        }

        void returnRest() {
            left.forEach(job -> settlements.add(job.receipt(), Settlement.RETURN));
        }

        private void take(Job job, BatchReader record, Messages messages)
                throws CorruptBatchException {
            var id = new WebhookRecordId(job.partition(), job.offset());
            String key = routing.key(record);
            if (routing.omission(record, key) instanceof Omission why) {
                omitted++;
                log.onFinished(id, why.label());
                failing.onFinished(id);
                settlements.add(job.receipt(), Settlement.PASS);
                return;
            }
            Message message = messages.of(record, key);
            long bytes =
                    (long) message.body().length
                            + Math.max(0, record.keyLength())
                            + DELIVERY_OVERHEAD_BYTES;
            Reservation reserved = memory.take(bytes, priority);
            if (reserved == null) {
                // One target's large record must not keep the others' small ones from being read.
                missingBytes = webhook.hasTargets() ? DELIVERY_OVERHEAD_BYTES : bytes;
                settlements.add(job.receipt(), webhook.hasTargets() ? POSTPONE : Settlement.RETURN);
            } else {
                long hash = webhook.hasTargets() ? KeyHash.of(record).high() : 0;
                boolean isEncoded = webhook.hasTargets() && routing.isKeyEncoded(record);
                deliveries.add(
                        new WebhookDelivery(job, id, hash, isEncoded, message, lockedMs, reserved));
            }
        }
    }
}
