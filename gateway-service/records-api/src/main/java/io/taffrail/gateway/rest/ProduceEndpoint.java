package io.taffrail.gateway.rest;

import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.link.Acks;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.origin.ClientAddress;
import io.taffrail.gateway.produce.AwaitedDeliveries;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordForm;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /topics/{t}/records}: any body is one record, as its bytes; NDJSON is a batch, and
 * NDJSON of unknown length a stream. With {@code mode=csv} each row is a record. A CloudEvent is
 * stored as Kafka's clients of it expect. {@code DELETE} writes a tombstone.
 */
final class ProduceEndpoint {

    private static final Set<String> LINES =
            Set.of(
                    "application/x-ndjson",
                    "application/ndjson",
                    "application/jsonl",
                    NdjsonLines.SEQUENCE);

    private final TopicDirectory topics;
    private final BatchingProducer producer;
    private final Clock clock;
    private final BodyReader bodies;
    private final BatchSender batches;
    private final KeyedSender keyed;
    private final IntConsumer recordsIn;
    private final LineStream lineStream;
    private final KnownSchemas schemas;

    /**
     * @param recordsIn counts the records that were taken
     */
    ProduceEndpoint(
            TopicDirectory topics,
            BatchingProducer producer,
            Clock clock,
            BodyReader bodies,
            BatchSender batches,
            KeyedSender keyed,
            IntConsumer recordsIn,
            KnownSchemas schemas) {
        this.schemas = schemas;
        this.topics = topics;
        this.producer = producer;
        this.clock = clock;
        this.bodies = bodies;
        this.batches = batches;
        this.keyed = keyed;
        this.recordsIn = recordsIn;
        this.lineStream = new LineStream(topics, producer, clock, bodies, recordsIn);
    }

    void post(HttpCall call, String topicName) throws IOException, InterruptedException {
        boolean hasEnvelopes = NdjsonLines.hasEnvelopes(call);
        TopicImage topic = topic(call, topicName);
        RequestKey key = key(call);
        if (CsvRows.isRequested(call)) {
            csv(call, topic, key);
        } else if (EventRequest.isBatch(call)) {
            events(call, topic, key);
        } else if (EventRequest.isEvent(call)) {
            try (Body body =
                    EventRequest.isStructured(call)
                            ? bodies.readText(call.request())
                            : bodies.read(call.request())) {
                takeBody(key, body);
                NewRecord event =
                        EventRequest.event(call, body.bytes(), clock.nowMs(), isDataAlone(topic));
                single(call, topic, event, key);
            }
        } else if (!hasEnvelopes && !LINES.contains(call.mediaType())) {
            // A retry may have been stored under an earlier size limit.
            if (key == null) {
                requireFits(call, topic);
            }
            try (Body body = bodies.read(call.request())) {
                takeBody(key, body);
                single(call, topic, record(call, body.bytes()), key);
            }
        } else if (key == null
                && call.request().getContentLengthLong() < 0
                && RequestedEncoding.of(call, schemas).areAbsent()) {
            lineStream.run(call, topic);
        } else {
            lines(call, topic, key);
        }
    }

    /** A schema of values is one of the data, in whatever mode an event comes. */
    private boolean isDataAlone(TopicImage topic) {
        return producer.form(topic) instanceof Answer.Given<RecordForm>(RecordForm form)
                && form.values() != null;
    }

    /** The idempotency key of a request that can be repeated with the same answer. */
    private static @Nullable RequestKey key(HttpCall call) {
        RequestKey key = RequestKey.of(call);
        if (key != null && ProduceRequest.acks(call) != Acks.ALL) {
            throw new ProblemException(
                    Problem.badRequest(
                            "with acks="
                                    + call.query("acks")
                                    + " writes are not confirmed, so an Idempotency-Key has no effect: omit one of them"));
        }
        return key;
    }

    private static void takeBody(@Nullable RequestKey key, Body body) {
        if (key != null) {
            key.take(body.bytes());
        }
    }

    /** A body that is too large for the topic need not be held. */
    private void requireFits(HttpCall call, TopicImage topic) {
        long announced = call.request().getContentLengthLong();
        boolean isPacked = call.header("Content-Encoding") != null;
        int bytesMax = topics.recordBytesMax(topic.name());
        boolean isTooLarge = !isPacked && announced > bytesMax && announced <= bodies.bytesMax();
        // With a schema the stored record may be much shorter.
        if (isTooLarge && !isDataAlone(topic)) {
            throw new ProblemException(
                    Problem.of(BatchingProducer.tooLarge(topic, announced, bytesMax)));
        }
    }

    private NewRecord record(HttpCall call, byte[] body) {
        boolean isTombstone = "true".equalsIgnoreCase(call.header("Kafka-Tombstone"));
        if (isTombstone && body.length > 0) {
            throw new ProblemException(
                    Problem.badRequest(
                            "Kafka-Tombstone is true, but the body has "
                                    + body.length
                                    + " bytes: omit the body or the header"));
        }
        NewRecord record = ProduceRequest.of(call).record(isTombstone ? null : body, clock.nowMs());
        return ProduceRequest.typed(call, record);
    }

    void delete(HttpCall call, String topicName) throws IOException, InterruptedException {
        call.require(Operation.WRITE, ResourceKind.TOPIC, topicName);
        NewRecord tombstone = ProduceRequest.of(call).record(null, clock.nowMs());
        if (tombstone.key() == null) {
            throw new ProblemException(
                    Problem.badRequest("a tombstone requires a key: add ?key=.."));
        }
        RequestKey key = key(call);
        PlanRequest.of(call.request())
                .confirm(() ->
                        KeyDeletions.ofTombstone(call, topics, producer, topicName, tombstone));
        single(call, topic(call, topicName), tombstone, key);
    }

    private TopicImage topic(HttpCall call, String name) {
        return switch (topics.findOrCreate(name, call.caller())) {
            case Answer.Given<TopicImage> given -> given.value();
            case Answer.Refused<TopicImage> refused ->
                    throw new ProblemException(Problem.of(refused.rejected()));
        };
    }

    private void single(HttpCall call, TopicImage topic, NewRecord given, @Nullable RequestKey key)
            throws IOException, InterruptedException {
        NewRecord record = RequestedEncoding.of(call, schemas).encode(given);
        if (key != null) {
            answerSingle(call, topic.name(), record, keyed.send(call, key, topic, List.of(record)));
            return;
        }
        Acks acks = ProduceRequest.acks(call);
        if (topics.isCompacted(topic.name())) {
            KeyedRecords.requireKey(record, topic.name());
        }
        var delivery = new AwaitedDeliveries(1);
        producer.sendOne(
                call.caller(), topic, record, acks, topics.recordBytesMax(topic.name()), delivery);
        if (isAsync(call)) {
            // Immediate refusals are reported; other outcomes are not awaited.
            Rejected atOnce = delivery.refusal(0);
            if (atOnce != null) {
                throw new ProblemException(Problem.of(atOnce));
            }
            recordsIn.accept(1);
            call.empty(call.flag("async") ? 204 : 202);
            return;
        }
        delivery.await();
        Rejected rejected = delivery.refusal(0);
        if (rejected != null) {
            throw new ProblemException(Problem.of(rejected));
        }
        recordsIn.accept(1);
        answerSingle(call, topic.name(), record, delivery);
    }

    private void answerSingle(
            HttpCall call, String topic, NewRecord record, AwaitedDeliveries delivery)
            throws IOException {
        int partition = delivery.partition(0);
        long offset = delivery.offset(0);
        if ("minimal".equals(call.preference("return"))) {
            call.response().setHeader("Kafka-Partition", Integer.toString(partition));
            if (offset >= 0) {
                call.response().setHeader("Kafka-Offset", Long.toString(offset));
            }
            call.empty(offset < 0 ? 202 : 204);
            return;
        }
        if (offset < 0) {
            // acks=0: it was sent, and its offset is unknown.
            answerPlace(call, 202, topic, record, delivery);
            return;
        }
        call.response()
                .setHeader(
                        "Location",
                        ClientAddress.prefix(call.request())
                                + "/topics/"
                                + topic
                                + "/partitions/"
                                + partition
                                + "/records?offset="
                                + offset);
        answerPlace(call, 201, topic, record, delivery);
    }

    private static void answerPlace(
            HttpCall call, int status, String topic, NewRecord record, AwaitedDeliveries delivery)
            throws IOException {
        var out = new JsonBytes(160);
        out.ascii("{\"topic\":").string(topic).raw((byte) ',');
        place(
                out,
                delivery.partition(0),
                delivery.offset(0),
                delivery.timestampMs(0, record),
                new IsoTime());
        out.raw((byte) '}');
        out.raw((byte) '\n');
        call.send(status, "application/json", out.array(), out.size());
    }

    private void lines(HttpCall call, TopicImage topic, @Nullable RequestKey key)
            throws IOException, InterruptedException {
        Acks acks = ProduceRequest.acks(call);
        NdjsonLines.of(call);
        long nowMs = clock.nowMs();
        Outcomes outcomes;
        try (HeldBytes text = bodies.holdText(call.request())) {
            if (key != null) {
                key.take(text);
            }
            outcomes =
                    batch(
                            call,
                            topic,
                            acks,
                            key,
                            () -> new HeldLines(text, NdjsonLines.of(call), nowMs));
        }
        BatchResponse.send(call, outcomes, acks, isAsync(call), Set.of());
    }

    private void csv(HttpCall call, TopicImage topic, @Nullable RequestKey key)
            throws IOException, InterruptedException {
        Acks acks = ProduceRequest.acks(call);
        var rows = new CsvRows(call, schemas, topic.name(), topics.recordBytesMax(topic.name()));
        long nowMs = clock.nowMs();
        Outcomes outcomes;
        try (HeldBytes text = bodies.holdText(call.request())) {
            if (key != null) {
                key.take(text);
            }
            outcomes = batch(call, topic, acks, key, () -> rows.records(text, nowMs));
        }
        BatchResponse.send(call, outcomes, acks, isAsync(call), rows.warnings());
    }

    private void events(HttpCall call, TopicImage topic, @Nullable RequestKey key)
            throws IOException, InterruptedException {
        Acks acks = ProduceRequest.acks(call);
        long nowMs = clock.nowMs();
        Outcomes outcomes;
        try (Body body = bodies.readElements(call.request())) {
            takeBody(key, body);
            outcomes =
                    batch(
                            call,
                            topic,
                            acks,
                            key,
                            () ->
                                    EventRequest.batch(
                                            call, body.bytes(), nowMs, isDataAlone(topic)));
        }
        BatchResponse.send(call, outcomes, acks, isAsync(call), Set.of());
    }

    private Outcomes batch(
            HttpCall call,
            TopicImage topic,
            Acks acks,
            @Nullable RequestKey key,
            Supplier<RecordSource> given)
            throws InterruptedException {
        Supplier<RecordSource> records =
                () -> RequestedEncoding.of(call, schemas).encode(given.get());
        if (key != null) {
            return batches.sendOnce(call, key, records.get(), () -> topic);
        }
        boolean isCompacted = topics.isCompacted(topic.name());
        return batches.send(
                call.caller(),
                () -> isCompacted ? new KeyedRecords(records.get(), topic.name()) : records.get(),
                () -> topic,
                acks,
                !isAsync(call));
    }

    /** {@code "partition":..,"offset":..,"timestamp":".."}; no offset when it was not learned. */
    static void place(JsonBytes out, int partition, long offset, long timestampMs, IsoTime time) {
        out.ascii("\"partition\":").number(partition);
        if (offset >= 0) {
            out.ascii(",\"offset\":").number(offset);
        }
        out.ascii(",\"timestamp\":");
        time.write(out, timestampMs);
    }

    /** An answer that can be repeated comes after the write. */
    private static boolean isAsync(HttpCall call) {
        boolean isWanted = call.flag("async") || call.preference("respond-async") != null;
        return isWanted && !RequestKey.isIn(call);
    }
}
