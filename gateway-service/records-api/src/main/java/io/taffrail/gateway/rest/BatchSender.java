package io.taffrail.gateway.rest;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.link.Acks;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.produce.AwaitedDeliveries;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.transaction.Admission;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of a body. A body with an invalid record is refused before any record is
 * written. A long body is therefore parsed twice, which costs less than to hold all of its records.
 */
final class BatchSender {

    /** A keyed write is encoded for its key's owner, decoded there, and copied into batches. */
    private static final int HEAP_PER_STORED_BYTE = 4;

    /** An excess of this size is not worth a second reservation. */
    private static final int SMALL_BYTES = 64 * 1024;

    /** What a record may add to its share of the body, if the heap is small. */
    private static final int RECORD_EXTRA_BYTES = 256;

    private final TopicDirectory topics;
    private final BatchingProducer producer;
    private final RequestMemory memory;
    private final long storedBytesMax;
    private final KeyedSender keyed;
    private final IntConsumer recordsIn;

    /**
     * @param recordsIn counts the records that were taken
     */
    BatchSender(
            TopicDirectory topics,
            BatchingProducer producer,
            BodyReader bodies,
            KeyedSender keyed,
            IntConsumer recordsIn) {
        this.topics = topics;
        this.producer = producer;
        this.memory = bodies.memory();
        this.storedBytesMax =
                Math.max(
                        bodies.bytesMax() + (long) Admission.RECORDS_MAX * RECORD_EXTRA_BYTES,
                        memory.sending().bytesMax() / 2);
        this.keyed = keyed;
        this.recordsIn = recordsIn;
    }

    /**
     * Sends the records and waits for their outcomes.
     *
     * @param sender whose records they are
     * @param body gives its records from the first one on, at each call
     * @param topic asked for once, when all records can be read
     * @param isAwaited false to return without outcomes, unless a record is already rejected or the
     *     body is long
     * @throws ProblemException when a record cannot be read, of a body of which nothing was sent
     */
    Outcomes send(
            CallerAccess sender,
            Supplier<RecordSource> body,
            Supplier<TopicImage> topic,
            Acks acks,
            boolean isAwaited)
            throws InterruptedException {
        var outcomes = new Outcomes(memory);
        boolean isDone = false;
        try {
            RecordSource records = body.get();
            if (!sendIfShort(sender, records, topic, acks, isAwaited, outcomes)) {
                readToTheEnd(records);
                sendLong(sender, body.get(), topic.get(), acks, outcomes);
            }
            isDone = true;
            return outcomes;
        } finally {
            if (!isDone) {
                outcomes.close();
            }
        }
    }

    /**
     * Writes all records of a body, or none, under the idempotency key of its request.
     *
     * @param key that has taken the body
     */
    Outcomes sendOnce(
            HttpCall call, RequestKey key, RecordSource records, Supplier<TopicImage> topic)
            throws InterruptedException {
        List<NewRecord> all = new ArrayList<>();
        long storedBytes;
        try (ReservedMemory heap = memory.sending().takeToGoOn(records.nextHeapBytes())) {
            while (records.hasNext() && all.size() <= Admission.RECORDS_MAX) {
                heap.adjust(heap.bytes() + records.nextHeapBytes());
                all.addAll(records.next());
            }
            storedBytes = all.stream().mapToLong(NewRecord::weightBytes).sum();
            if (HEAP_PER_STORED_BYTE * storedBytes <= heap.bytes() + SMALL_BYTES) {
                return sendOnce(call, key, all, topic.get());
            }
        }
        // Records share their request's key and headers, but each is stored with a copy.
        if (storedBytes > storedBytesMax) {
            throw new ProblemException(
                    Problem.tooLarge(
                            "the records have %d bytes with their keys and headers, but the limit for a request with an Idempotency-Key is %d: send them in several requests"
                                    .formatted(storedBytes, storedBytesMax)));
        }
        try (var _ = memory.sending().takeToGoOn(HEAP_PER_STORED_BYTE * storedBytes)) {
            return sendOnce(call, key, all, topic.get());
        }
    }

    private Outcomes sendOnce(
            HttpCall call, RequestKey key, List<NewRecord> records, TopicImage topic) {
        AwaitedDeliveries deliveries = keyed.send(call, key, topic, records);
        var outcomes = new Outcomes(memory);
        outcomes.add(records, deliveries);
        return outcomes;
    }

    /** Reads the first portion, and sends it when it is the only one. */
    private boolean sendIfShort(
            CallerAccess sender,
            RecordSource records,
            Supplier<TopicImage> topic,
            Acks acks,
            boolean isAwaited,
            Outcomes outcomes)
            throws InterruptedException {
        if (!records.hasNext()) {
            return true;
        }
        try (ReservedMemory _ = memory.sending().takeToGoOn(records.nextHeapBytes())) {
            List<NewRecord> first = records.next();
            if (records.hasNext()) {
                return false;
            }
            send(sender, first, topic.get(), acks, isAwaited, outcomes);
            return true;
        }
    }

    private void readToTheEnd(RecordSource records) throws InterruptedException {
        while (records.hasNext()) {
            try (ReservedMemory _ = memory.sending().takeToGoOn(records.nextHeapBytes())) {
                records.next();
            }
            // Nothing here blocks, so without a yield this virtual thread would delay all others.
            Thread.yield();
        }
    }

    private void sendLong(
            CallerAccess sender,
            RecordSource records,
            TopicImage topic,
            Acks acks,
            Outcomes outcomes)
            throws InterruptedException {
        Rejected forAll = null;
        while (records.hasNext()) {
            try (ReservedMemory _ = memory.sending().takeToGoOn(records.nextHeapBytes())) {
                List<NewRecord> portion = records.next();
                if (forAll == null) {
                    forAll = send(sender, portion, topic, acks, true, outcomes);
                } else {
                    outcomes.addRefused(portion.size(), forAll);
                }
            }
        }
    }

    /**
     * @return why nothing was written, when the reason is temporary: each further portion would
     *     wait as long as this one
     */
    private @Nullable Rejected send(
            CallerAccess sender,
            List<NewRecord> records,
            TopicImage topic,
            Acks acks,
            boolean isAwaited,
            Outcomes outcomes)
            throws InterruptedException {
        var deliveries = new AwaitedDeliveries(records.size());
        producer.send(
                sender, topic, records, acks, topics.recordBytesMax(topic.name()), deliveries, 0);
        if (!isAwaited && deliveries.refusedCount() == 0) {
            recordsIn.accept(records.size());
            return null;
        }
        deliveries.await();
        int refusedCount = deliveries.refusedCount();
        recordsIn.accept(records.size() - refusedCount);
        outcomes.add(records, deliveries);
        Rejected last = refusedCount < records.size() ? null : outcomes.lastRefusal();
        return last != null && Problem.of(last).retryable() ? last : null;
    }
}
