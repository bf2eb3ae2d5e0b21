package io.taffrail.gateway.rest.write;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.idempotency.IdempotentWrites.Written;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.produce.AwaitedDeliveries;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.Delay;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordForm;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.rest.connection.HttpStreams;
import io.taffrail.gateway.trace.TraceContext;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.AtomicWriteValidator;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.gateway.transaction.TransactionPool;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of every HTTP and WebSocket format. A format only parses its request and
 * renders the results; memory, idempotency keys, traces and counting are handled here.
 */
public final class WritePipeline {

    /**
     * A write with an idempotency key is encoded for the key's owner, decoded there, and copied
     * into batches.
     */
    public static final int HEAP_PER_STORED_BYTE = 4;

    /** Smaller requests reserve no memory. */
    private static final int SMALL_BYTES = HeldBytes.FIRST_BYTES;

    /** The allowance per record beyond the body size limit, which matters if the heap is small. */
    private static final int RECORD_EXTRA_BYTES = 256;

    private final TopicDirectory topics;
    private final BatchingProducer producer;
    private final AtomicWriteValidator validator;
    private final TransactionPool transactions;
    private final KeyedSender keyed;
    private final BodyReader bodies;
    private final HttpStreams streams;
    private final RequestMemory memory;
    private final long storedBytesMax;

    private final AbandonedUploads abandoned;
    private final RejectedLines rejected;
    private final IntConsumer recordsIn;

    /**
     * @param recordsIn counts the accepted records
     */
    public WritePipeline(
            TopicDirectory topics,
            BatchingProducer producer,
            AtomicWriteValidator validator,
            TransactionPool transactions,
            KeyedSender keyed,
            BodyReader bodies,
            HttpStreams streams,
            AbandonedUploads abandoned,
            RejectedLines rejected,
            IntConsumer recordsIn) {
        this.rejected = rejected;
        this.abandoned = abandoned;
        this.streams = streams;

        this.topics = topics;
        this.producer = producer;
        this.validator = validator;
        this.transactions = transactions;
        this.keyed = keyed;
        this.bodies = bodies;
        this.memory = bodies.memory();
        this.storedBytesMax =
                Math.max(
                        bodies.bytesMax()
                                + (long) AtomicWriteValidator.RECORDS_MAX * RECORD_EXTRA_BYTES,
                        memory.sending().bytesMax() / 2);
        this.recordsIn = recordsIn;
    }

    public TopicDirectory topics() {
        return topics;
    }

    public BodyReader bodies() {
        return bodies;
    }

    /** The current encoding of the topic's records. */
    CallResult<RecordForm> form(TopicImage topic) {
        return producer.form(topic);
    }

    /** The same for a topic that a write may still have to create. */
    CallResult<RecordForm> form(WriteTarget topic) {
        return topic.isNew() ? producer.formOfNew(topic.name()) : form(topic.get());
    }

    /** Sends records whose memory the caller has reserved, and does not wait for the results. */
    public AwaitedDeliveries send(
            CallerAccess sender, TopicImage topic, List<NewRecord> records, ProduceAcks acks) {
        var deliveries = new AwaitedDeliveries(records.size());
        int bytesMax = topics.recordBytesMax(topic.name());
        if (records.size() == 1) {
            producer.sendOne(sender, topic, records.getFirst(), acks, bytesMax, deliveries);
        } else {
            producer.send(sender, topic, records, acks, bytesMax, deliveries, 0);
        }
        return deliveries;
    }

    /**
     * Writes the only record of a request.
     *
     * @param key the idempotency key, with the body in its fingerprint, or null
     * @param isAwaited false to report only an immediate rejection
     * @return null if the result was not awaited
     * @throws ProblemException if the record is invalid or rejected
     */
    public @Nullable RecordPosition writeOne(
            HttpCall call,
            @Nullable RequestKey key,
            WriteTarget target,
            Supplier<NewRecord> given,
            ProduceAcks acks,
            boolean isAwaited)
            throws InterruptedException {
        TraceContext trace = RequestHeaders.trace(call);
        Supplier<NewRecord> parser = trace == null ? given : () -> trace.addTo(given.get());
        if (target.isNew()) {
            // Throws for an invalid record, which must not create the topic.
            NewRecord encoded = orProblem(orProblem(form(target)).encode(parser.get()));
            if (topics.rejection(target.name(), encoded) instanceof Rejection why) {
                throw new ProblemException(Problem.of(why));
            }
        }
        TopicImage topic = target.get();
        if (key != null) {
            return RecordPosition.first(writeOnce(call, key, topic, () -> List.of(parser.get())));
        }
        NewRecord record = parser.get();
        AwaitedDeliveries delivery = send(call.caller(), topic, List.of(record), acks);
        RecordPosition position =
                isAwaited || delivery.rejectedCount() > 0
                        ? RecordPosition.await(delivery, record)
                        : null;
        recordsIn.accept(1);
        return position;
    }

    /**
     * Writes the records of a body, atomically if there is an idempotency key. A body with an
     * invalid record is rejected before any record is written. A long body is therefore parsed
     * twice, which costs less than holding all of its records.
     *
     * @param key the idempotency key, with the body in its fingerprint, or null
     * @param given each call returns the records from the start
     * @param isAwaited false to return without outcomes, unless a record is already rejected or the
     *     body is long
     * @throws ProblemException if nothing was written
     */
    public Outcomes write(
            HttpCall call,
            @Nullable RequestKey key,
            WriteTarget topic,
            Supplier<RecordSource> given,
            ProduceAcks acks,
            boolean isAwaited)
            throws InterruptedException {
        return write(call, key, topic, given, _ -> null, acks, isAwaited);
    }

    /**
     * The same for a format whose records can be scheduled.
     *
     * @param delays of the records by their index, for a request with a key
     */
    Outcomes write(
            HttpCall call,
            @Nullable RequestKey key,
            WriteTarget topic,
            Supplier<RecordSource> given,
            IntFunction<@Nullable Delay> delays,
            ProduceAcks acks,
            boolean isAwaited)
            throws InterruptedException {
        TraceContext trace = RequestHeaders.trace(call);
        Supplier<RecordSource> body =
                trace == null ? given : () -> given.get().map(2, trace::addTo);
        var outcomes = new Outcomes(memory);
        boolean isDone = false;
        try {
            if (key != null) {
                outcomes.add(readAndWriteOnce(call, key, topic, body), delays);
            } else {
                RecordSource records = body.get();
                if (!sendIfShort(call.caller(), records, topic, acks, isAwaited, outcomes)) {
                    readToTheEnd(records);
                    sendLong(call.caller(), body.get(), topic.get(), acks, outcomes);
                }
            }
            if (outcomes.rejectedCount() > 0) {
                outcomes.rejections().stream()
                        .map(Problem::of)
                        .forEach(rejected.ofRequest(topic.get()));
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
     * Writes records as the parser reads them, and reports each.
     *
     * @param text the body as UTF-8
     */
    public void stream(
            HttpCall call,
            TopicImage topic,
            ProduceAcks acks,
            ResultTiming timing,
            ReportFormat format,
            StreamWriter.Parser parser,
            InputStream text)
            throws IOException, InterruptedException {
        long announcedBytes = call.request().getContentLengthLong();
        try (var _ =
                announcedBytes >= 0 && announcedBytes <= SMALL_BYTES
                        ? null
                        : streams.enterRequest()) {
            int okStatus = acks == ProduceAcks.NONE || RequestDelays.areIn(call) ? 202 : 200;
            var body = new WatchedBody(text);
            new Upload(
                            call,
                            body,
                            timing,
                            okStatus,
                            format,
                            streams.spool(),
                            rejected.ofRequest(topic))
                    .run(
                            reports -> {
                                try (var record = new GrowingRecord(memory)) {
                                    var out =
                                            new StreamWriter(
                                                    topics,
                                                    producer,
                                                    call.caller(),
                                                    topic,
                                                    acks,
                                                    reports,
                                                    RequestHeaders.tracing(call),
                                                    recordsIn);
                                    parser.read(body, record, out);
                                }
                            },
                            () -> {
                                if (ResultTiming.of(call, ResultTiming.END)
                                        != ResultTiming.STREAM) {
                                    abandoned.add(topic.name(), call.request().getRemoteAddr());
                                }
                            });
        }
    }

    /**
     * Atomically writes records to several topics and commits group offsets.
     *
     * @param key the idempotency key, with the body in its fingerprint, or null
     */
    RecordPositions transact(HttpCall call, @Nullable RequestKey key, AtomicWrite given) {
        CallerAccess caller = call.caller();
        AtomicWrite requested = given.map(RequestHeaders.tracing(call));
        try (var expanded = expandedRecords()) {
            if (key != null) {
                return keyed.send(
                        call, key, requested, () -> validator.admit(caller, requested, expanded));
            }
            AtomicWrite write = orProblem(validator.admit(caller, requested, expanded));
            RecordPositions positions = orProblem(transactions.write(write).join());
            caller.recordUsage(QuotaKey.PRODUCER_BYTE_RATE, write.weightBytes());
            recordsIn.accept(positions.count());
            return positions;
        }
    }

    /**
     * Call it after the validation, which may create topics.
     *
     * @param topic null for a transaction
     */
    public KeyedFrame keyedFrame(
            CallerAccess caller, FrameKey key, @Nullable TopicImage topic, AtomicWrite requested) {
        return new KeyedFrame(
                keyed,
                caller,
                topic == null
                        ? keyed.hashes(caller, key.key(), requested)
                        : keyed.hashes(caller, key.key(), topic));
    }

    /** A record that is in its topic. */
    public record Stored(RecordPosition position, boolean isRepeated) {}

    /** A write in progress. */
    @FunctionalInterface
    public interface Pending {
        /**
         * @throws ProblemException if the record is rejected
         */
        Stored await() throws InterruptedException;
    }

    /**
     * Like {@link #writeOne}, for a request whose records each have a key of their own, or none.
     */
    public Pending start(
            HttpCall call,
            @Nullable RequestKey key,
            TopicImage topic,
            ExpandedRecords expanded,
            Supplier<NewRecord> given) {
        Supplier<List<NewRecord>> records =
                () -> List.of(RequestHeaders.tracing(call).apply(given.get()));
        if (key == null) {
            List<NewRecord> only = records.get();
            AwaitedDeliveries delivery = send(call.caller(), topic, only, ProduceAcks.ALL);
            return () -> {
                RecordPosition position = RecordPosition.await(delivery, only.getFirst());
                recordsIn.accept(1);
                return new Stored(position, false);
            };
        }
        Supplier<Written> write =
                keyed.start(
                        call,
                        key,
                        topic,
                        () -> validator.admit(call.caller(), topic, records.get(), expanded));
        return () -> {
            Written written = write.get();
            return new Stored(RecordPosition.first(written.places()), written.isRepeated());
        };
    }

    /** Creates the topic of the idempotency keys, so that the first write need not wait for it. */
    public void prepareKeys() {
        keyed.prepare();
    }

    /** To be closed when the atomic write has ended. */
    public ExpandedRecords expandedRecords() {
        return new ExpandedRecords(memory);
    }

    /** An idempotent write of records that are already encoded in that form. */
    public RecordPositions writeOnce(
            HttpCall call,
            RequestKey key,
            TopicImage topic,
            RecordForm form,
            Supplier<List<NewRecord>> records) {
        try (var expanded = expandedRecords()) {
            return keyed.send(
                    call,
                    key,
                    topic,
                    () -> validator.admit(call.caller(), topic, form, records.get(), expanded));
        }
    }

    /**
     * @param found the topic before the upload, during which it may have been recreated
     * @param records may throw a {@link ProblemException}, which is ignored if the request is a
     *     retry
     */
    private RecordPositions writeOnce(
            HttpCall call, RequestKey key, TopicImage found, Supplier<List<NewRecord>> records) {
        TopicImage topic = orProblem(topics.refresh(found));
        try (var expanded = expandedRecords()) {
            return keyed.send(
                    call,
                    key,
                    topic,
                    () -> validator.admit(call.caller(), topic, records.get(), expanded));
        }
    }

    /**
     * A long body is parsed twice, so that no records are in memory while the request waits for
     * more.
     */
    private RecordPositions readAndWriteOnce(
            HttpCall call, RequestKey key, WriteTarget topic, Supplier<RecordSource> body)
            throws InterruptedException {
        long storedBytes = 0;
        List<NewRecord> few = new ArrayList<>();
        try {
            RecordSource records = body.get();
            for (int count = 0; records.hasNext() && count <= AtomicWriteValidator.RECORDS_MAX; ) {
                try (var _ = memory.sending().takeInProgress(records.nextHeapBytes())) {
                    List<NewRecord> portion = records.next();
                    count += portion.size();
                    storedBytes = addStoredBytes(storedBytes, portion);
                    if (storedBytes <= SMALL_BYTES) {
                        few.addAll(portion);
                    }
                }
            }
        } catch (ProblemException invalid) {
            if (topic.isNew()) {
                throw invalid;
            }
            // An earlier request may have been stored under other schemas or limits.
            return writeOnce(
                    call,
                    key,
                    topic.get(),
                    () -> {
                        throw invalid;
                    });
        }
        if (storedBytes <= SMALL_BYTES) {
            return writeOnce(call, key, topic.get(), () -> few);
        }
        try (var _ = memory.atomic().takeInProgress(HEAP_PER_STORED_BYTE * storedBytes)) {
            return writeOnce(call, key, topic.get(), () -> readAll(body.get()));
        }
    }

    private static List<NewRecord> readAll(RecordSource records) {
        List<NewRecord> all = new ArrayList<>();
        while (records.hasNext() && all.size() <= AtomicWriteValidator.RECORDS_MAX) {
            all.addAll(records.next());
        }
        return all;
    }

    /** Records share their request's key and headers, but each is stored with a copy. */
    private long addStoredBytes(long before, List<NewRecord> records) {
        long bytes = before + records.stream().mapToLong(NewRecord::weightBytes).sum();
        if (bytes > storedBytesMax) {
            throw new ProblemException(
                    Problem.tooLarge(
                            "the records have at least %d bytes with their keys and headers, but the limit for a request with an Idempotency-Key is %d: send them in several requests"
                                    .formatted(bytes, storedBytesMax)));
        }
        return bytes;
    }

    /** Reads the first portion, and sends it if it is the only one. */
    private boolean sendIfShort(
            CallerAccess sender,
            RecordSource records,
            WriteTarget topic,
            ProduceAcks acks,
            boolean isAwaited,
            Outcomes outcomes)
            throws InterruptedException {
        if (!records.hasNext()) {
            return true;
        }
        try (ReservedMemory _ = memory.sending().takeInProgress(records.nextHeapBytes())) {
            List<NewRecord> first = records.next();
            if (records.hasNext()) {
                return false;
            }
            sendPortion(sender, first, topic.get(), acks, isAwaited, outcomes);
            return true;
        }
    }

    /**
     * Validates records as a write would, and writes nothing.
     *
     * @return their number
     * @throws ProblemException for the first invalid record
     */
    int check(CallerAccess caller, TopicImage topic, RecordSource records)
            throws InterruptedException {
        int count = 0;
        while (records.hasNext()) {
            try (ReservedMemory _ = memory.sending().takeInProgress(records.nextHeapBytes())) {
                List<NewRecord> portion = records.next();
                if (validator.firstRejection(caller, topic, portion, count)
                        instanceof Rejection why) {
                    throw new ProblemException(Problem.of(why));
                }
                count += portion.size();
            }
            Thread.yield();
        }
        return count;
    }

    /** Whether the first portion has only tombstones. */
    boolean startsWithTombstones(RecordSource records) throws InterruptedException {
        if (!records.hasNext()) {
            return false;
        }
        try (ReservedMemory _ = memory.sending().takeInProgress(records.nextHeapBytes())) {
            List<NewRecord> first = records.next();
            return !first.isEmpty() && first.stream().allMatch(record -> record.value() == null);
        }
    }

    private void readToTheEnd(RecordSource records) throws InterruptedException {
        while (records.hasNext()) {
            try (ReservedMemory _ = memory.sending().takeInProgress(records.nextHeapBytes())) {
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
            ProduceAcks acks,
            Outcomes outcomes)
            throws InterruptedException {
        Rejection forAll = null;
        while (records.hasNext()) {
            try (ReservedMemory _ = memory.sending().takeInProgress(records.nextHeapBytes())) {
                List<NewRecord> portion = records.next();
                if (forAll == null) {
                    forAll = sendPortion(sender, portion, topic, acks, true, outcomes);
                } else {
                    outcomes.addRejected(portion.size(), forAll);
                }
            }
        }
    }

    /**
     * @return the error, if all records were rejected and it is retriable: each additional portion
     *     would wait just as long
     */
    private @Nullable Rejection sendPortion(
            CallerAccess sender,
            List<NewRecord> records,
            TopicImage topic,
            ProduceAcks acks,
            boolean isAwaited,
            Outcomes outcomes)
            throws InterruptedException {
        AwaitedDeliveries deliveries = send(sender, topic, records, acks);
        if (!isAwaited && deliveries.rejectedCount() == 0) {
            recordsIn.accept(records.size());
            return null;
        }
        deliveries.await();
        int rejectedCount = deliveries.rejectedCount();
        recordsIn.accept(records.size() - rejectedCount);
        outcomes.add(records, deliveries);
        Rejection last = rejectedCount < records.size() ? null : outcomes.lastRejection();
        return last != null && Problem.of(last).retryable() ? last : null;
    }
}
