package io.taffrail.gateway.rest.write;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.body.RequestBody;
import io.taffrail.gateway.body.TextBody;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.origin.ClientAddress;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.Delay;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordForm;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /topics/{t}/records}. By default, the bytes of the body are one record. NDJSON is a
 * batch, or an {@link Upload} if its length is unknown. With {@code mode=csv}, each row is a
 * record, and with {@code mode=array} each element. A CloudEvent is stored in the form that Kafka
 * clients for CloudEvents expect. {@code DELETE} writes a tombstone.
 */
public final class ProduceEndpoint {

    private static final Set<String> LINES =
            Set.of(
                    "application/x-ndjson",
                    "application/ndjson",
                    "application/jsonl",
                    NdjsonLines.SEQUENCE);

    private final WritePipeline pipeline;
    private final TopicDirectory topics;
    private final BodyReader bodies;
    private final KnownSchemas schemas;
    private final Clock clock;

    public ProduceEndpoint(WritePipeline pipeline, KnownSchemas schemas, Clock clock) {
        this.pipeline = pipeline;
        this.topics = pipeline.topics();
        this.bodies = pipeline.bodies();
        this.schemas = schemas;
        this.clock = clock;
    }

    public void post(HttpCall call, String topicName) throws IOException, InterruptedException {
        boolean hasEnvelopes = NdjsonLines.hasEnvelopes(call);
        boolean isArray = NdjsonLines.isArray(call);
        boolean isOneValue = !hasEnvelopes && !isArray && !hasLines(call);
        boolean asksForStream = ResultTiming.of(call, ResultTiming.END) == ResultTiming.STREAM;
        boolean isEvent = EventRequest.isEvent(call);
        if (call.query(KeySource.OPTION) != null
                && KeySource.of(call) == null
                && (!isEvent || CsvRows.isRequested(call))) {
            throw new ProblemException(
                    Problem.badRequest(
                            "key_from names an attribute of a CloudEvent, but the request is not one: use header:NAME or a JSON pointer, send the event's ce- headers, or omit key_from"));
        }
        if (ProduceRequest.isTombstone(call)
                && (!isOneValue || CsvRows.isRequested(call) || isEvent)) {
            throw new ProblemException(
                    Problem.badRequest(
                            "Kafka-Tombstone applies only to a single record without a body: omit it, or use \"value\":null with mode=record"));
        }
        if (asksForStream
                && (isOneValue
                        || isArray
                        || isEvent
                        || CsvRows.isRequested(call)
                        || !mayStream(call))) {
            throw new ProblemException(
                    Problem.badRequest(
                            "results=stream requires one record per line, without an Idempotency-Key or a schema id: omit it"));
        }
        if (PlanRequest.flag(call.request(), PlanRequest.DRY_RUN)) {
            preview(call, topicName);
            return;
        }
        WriteTarget target =
                ProduceRequest.isTombstone(call)
                        ? existingTarget(call, topicName)
                        : target(call, topicName);
        RequestKey key = key(call);
        if (CsvRows.isRequested(call)) {
            var rows = new CsvRows(call, schemas, topicName, topics.recordBytesMax(topicName));
            respond(call, text(call, target, key, rows::records));
        } else if (EventRequest.isBatch(call)) {
            respond(call, events(call, target, key));
        } else if (isEvent) {
            boolean isText = EventRequest.isStructured(call);
            try (Body body =
                    isText ? bodies.readText(call.request()) : bodies.read(call.request())) {
                fingerprintBody(key, body);
                single(
                        call,
                        target,
                        EventRequest.event(call, body.bytes(), clock.nowMs(), isDataOnly(target)),
                        key);
            }
        } else if (isOneValue) {
            // A retried request may have been stored under an earlier size limit.
            if (key == null) {
                requireFits(call, target);
            }
            try (Body body = bodies.read(call.request())) {
                fingerprintBody(key, body);
                single(call, target, record(call, body.bytes()), key);
            }
        } else if (isArray) {
            long nowMs = clock.nowMs();
            Outcomes outcomes;
            try (Body body = bodies.readElements(call.request())) {
                fingerprintBody(key, body);
                outcomes =
                        batch(
                                call,
                                target,
                                key,
                                nowMs,
                                () ->
                                        JsonDocument.values(
                                                body.bytes(), ProduceRequest.of(call), nowMs));
            }
            respond(call, outcomes);
        } else {
            lines(call, target, key, asksForStream);
        }
    }

    private static boolean hasLines(HttpCall call) {
        return NdjsonLines.isText(call) || LINES.contains(call.mediaType());
    }

    private static void respond(HttpCall call, Outcomes outcomes) throws IOException {
        BatchResponse.send(call, outcomes);
    }

    private WriteTarget target(HttpCall call, String name) {
        return new WriteTarget(
                        topics,
                        name,
                        call.caller(),
                        () -> orProblem(topics.findOrCreate(name, call.caller())))
                .checked();
    }

    /** A tombstone in a misspelled topic would delete nothing. */
    private WriteTarget existingTarget(HttpCall call, String name) {
        return new WriteTarget(
                        topics,
                        name,
                        call.caller(),
                        () -> orProblem(topics.findWritable(name, call.caller())))
                .checked();
    }

    /** Does not create the topic. */
    private void preview(HttpCall call, String topic) throws IOException, InterruptedException {
        if (NdjsonLines.hasEnvelopes(call) && hasLines(call)) {
            check(call, existingTarget(call, topic).get());
            return;
        }
        if (!CsvRows.isRequested(call)) {
            throw new ProblemException(
                    Problem.badRequest(
                            "dry_run requires mode=csv, or mode=record with Content-Type: application/x-ndjson. Nothing was changed."));
        }
        var rows = new CsvRows(call, schemas, topic, topics.recordBytesMax(topic));
        if (topics.isCompacted(topic) && !rows.hasKey()) {
            throw new ProblemException(
                    Problem.unprocessable(
                            "Topic " + topic + " is compacted and requires keys. Set key_column."));
        }
        try (HeldBytes text = bodies.holdText(call.request())) {
            CsvPreview preview = rows.preview(text, bodies.memory());
            if (call.accepts(ConvertedRows.MEDIA_TYPE)) {
                ConvertedRows.send(call, rows.records(text, clock.nowMs()), bodies.memory());
            } else {
                preview.send(call, topic);
            }
        }
    }

    /** The dry run of record objects. */
    private void check(HttpCall call, TopicImage topic) throws IOException, InterruptedException {
        try (HeldBytes text = bodies.holdText(call.request())) {
            RecordSource records =
                    RequestedEncoding.of(call, schemas)
                            .encode(new HeldLines(text, NdjsonLines.of(call), clock.nowMs()));
            int count = pipeline.check(call.caller(), topic, records);
            call.json(
                    200,
                    new JsonBytes(64)
                            .ascii("{\"dry_run\":true,\"rows\":")
                            .number(count)
                            .ascii("}")
                            .toByteArray());
        }
    }

    /** A value schema describes the event's data, regardless of the content mode. */
    private boolean isDataOnly(WriteTarget topic) {
        return pipeline.form(topic) instanceof CallResult.Success<RecordForm>(RecordForm form)
                && form.values() != null;
    }

    /** The request's idempotency key, which lets it be retried with the same response. */
    private static @Nullable RequestKey key(HttpCall call) {
        RequestKey key = RequestKey.of(call);
        if (key != null && ProduceRequest.acks(call) != ProduceAcks.ALL) {
            throw new ProblemException(
                    Problem.badRequest(
                            "with acks="
                                    + call.query("acks")
                                    + " writes are not confirmed, so an Idempotency-Key has no effect: omit one of them"));
        }
        return key;
    }

    private static void fingerprintBody(@Nullable RequestKey key, Body body) {
        if (key != null) {
            key.update(body.bytes());
        }
    }

    /** Rejects a body that is too large for the topic without buffering it. */
    private void requireFits(HttpCall call, WriteTarget topic) {
        long announced = call.request().getContentLengthLong();
        boolean isCompressed = call.header("Content-Encoding") != null;
        int bytesMax = topics.recordBytesMax(topic.name());
        boolean isTooLarge =
                !isCompressed && announced > bytesMax && announced <= bodies.bytesMax();
        // With a schema the stored record may be much shorter.
        if (isTooLarge && !isDataOnly(topic)) {
            throw new ProblemException(
                    Problem.of(BatchingProducer.tooLarge(topic.name(), announced, bytesMax)));
        }
    }

    private NewRecord record(HttpCall call, byte[] body) {
        boolean isTombstone = ProduceRequest.isTombstone(call);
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

    public void delete(HttpCall call, String topicName) throws IOException, InterruptedException {
        NewRecord tombstone = ProduceRequest.of(call).record(null, clock.nowMs());
        if (tombstone.key() == null) {
            throw new ProblemException(
                    Problem.badRequest("a tombstone requires a key: add ?key=.."));
        }
        RequestKey key = key(call);
        PlanRequest.of(call.request())
                .confirm(() -> KeyDeletions.ofTombstone(call, pipeline, topicName, tombstone));
        single(call, existingTarget(call, topicName), tombstone, key);
    }

    private void single(
            HttpCall call, WriteTarget topic, NewRecord parsed, @Nullable RequestKey key)
            throws IOException, InterruptedException {
        NewRecord given =
                RequestDelays.of(call, key, true, parsed.timestampMs())
                        .apply(parsed, parsed.timestampMs());
        RecordPosition written =
                pipeline.writeOne(
                        call,
                        key,
                        topic,
                        () ->
                                requireKey(
                                        RequestedEncoding.of(call, schemas).encode(given),
                                        topic.name()),
                        ProduceRequest.acks(call),
                        !ProduceRequest.isAsync(call));
        if (written == null || ProduceRequest.isAsync(call)) {
            call.empty(call.flag("async") ? 204 : 202);
            return;
        }
        if (given.delay() instanceof Delay delay) {
            RequestDelays.respond(call, topic.name(), delay.acceptedAt(written.timestampMs()));
            return;
        }
        boolean hasOffset = written.offset() >= 0;
        if ("minimal".equals(call.preference("return"))) {
            call.response().setHeader("Kafka-Partition", Integer.toString(written.partition()));
            if (hasOffset) {
                call.response().setHeader("Kafka-Offset", Long.toString(written.offset()));
            }
            call.empty(hasOffset ? 204 : 202);
            return;
        }
        if (hasOffset) {
            String path = "/topics/" + topic.name() + "/partitions/" + written.partition();
            call.response()
                    .setHeader(
                            "Location",
                            ClientAddress.prefix(call.request())
                                    + path
                                    + "/records/"
                                    + written.offset());
        }
        written.respond(
                call,
                topic.name(),
                hasOffset ? 201 : 202,
                call.method().equals("DELETE")
                        ? KeyDeletions.warning(pipeline, topic.name())
                        : null);
    }

    /** Checked during parsing, so that no part of the body is written. */
    private NewRecord requireKey(NewRecord record, String topic) {
        if (record.key() == null && topics.isCompacted(topic)) {
            throw new ProblemException(
                    Problem.unprocessable(
                            "topic "
                                    + topic
                                    + " is compacted and the record has no key: add a Kafka-Key header, or with mode=record a \"key\" field"));
        }
        return record;
    }

    private boolean mayStream(HttpCall call) {
        return !RequestKey.isIn(call) && RequestedEncoding.of(call, schemas).areAbsent();
    }

    private void lines(
            HttpCall call, WriteTarget topic, @Nullable RequestKey key, boolean asksForStream)
            throws IOException, InterruptedException {
        boolean isUpload =
                asksForStream || (call.request().getContentLengthLong() < 0 && mayStream(call));
        if (!isUpload) {
            respond(call, held(call, topic, key, bodies.holdText(call.request())));
            return;
        }
        ProduceAcks acks = ProduceRequest.acks(call);
        ResultTiming timing = asksForStream ? ResultTiming.STREAM : ResultTiming.END;
        var parser =
                new LineStream(
                        NdjsonLines.of(call),
                        RequestDelays.of(call, null, false, clock.nowMs()),
                        bodies.bytesMax(),
                        clock);
        try (var text = new BufferedInputStream(TextBody.open(call.request()))) {
            if (!asksForStream && isDocument(call, text)) {
                HeldBytes whole = bodies.holdText(call.request(), text);
                respond(call, held(call, topic, key, whole));
            } else {
                pipeline.stream(call, topic.get(), acks, timing, new LineReports(), parser, text);
            }
        }
    }

    /** Writes and closes a complete body of lines or record objects. */
    private Outcomes held(
            HttpCall call, WriteTarget topic, @Nullable RequestKey key, HeldBytes text)
            throws IOException, InterruptedException {
        long nowMs = clock.nowMs();
        try (text) {
            if (key != null) {
                key.update(text);
            }
            if (!isDocument(call, text.stream())) {
                return batch(
                        call,
                        topic,
                        key,
                        nowMs,
                        () -> new HeldLines(text, NdjsonLines.of(call), nowMs));
            }
            try (Body body = bodies.elements(text)) {
                return batch(
                        call, topic, key, nowMs, () -> JsonDocument.envelopes(body.bytes(), nowMs));
            }
        }
    }

    /** Resets the text to its start, if it supports that. */
    private static boolean isDocument(HttpCall call, InputStream text) throws IOException {
        if (hasLines(call)) {
            return false;
        }
        text.mark(JsonDocument.START_BYTES);
        try {
            return JsonDocument.startsIn(text);
        } catch (ZipException | EOFException e) {
            throw RequestBody.invalidEncoding(call.request());
        } finally {
            if (text.markSupported()) {
                text.reset();
            }
        }
    }

    private Outcomes text(
            HttpCall call,
            WriteTarget topic,
            @Nullable RequestKey key,
            BiFunction<HeldBytes, Long, RecordSource> parser)
            throws IOException, InterruptedException {
        long nowMs = clock.nowMs();
        try (HeldBytes text = bodies.holdText(call.request())) {
            if (key != null) {
                key.update(text);
            }
            return batch(call, topic, key, nowMs, () -> parser.apply(text, nowMs));
        }
    }

    private Outcomes events(HttpCall call, WriteTarget topic, @Nullable RequestKey key)
            throws IOException, InterruptedException {
        long nowMs = clock.nowMs();
        try (Body body = bodies.readElements(call.request())) {
            fingerprintBody(key, body);
            return batch(
                    call,
                    topic,
                    key,
                    nowMs,
                    () -> EventRequest.batch(call, body.bytes(), nowMs, isDataOnly(topic)));
        }
    }

    private Outcomes batch(
            HttpCall call,
            WriteTarget topic,
            @Nullable RequestKey key,
            long nowMs,
            Supplier<RecordSource> given)
            throws InterruptedException {
        var delays = RequestDelays.of(call, key, false, nowMs);
        Supplier<RecordSource> records =
                () -> {
                    RecordSource encoded =
                            RequestedEncoding.of(call, schemas)
                                    .encode(delays.apply(given.get(), nowMs));
                    if (!encoded.hasNext()) {
                        // An empty batch is valid, so it creates the topic too.
                        topic.get();
                    }
                    return topics.isCompacted(topic.name())
                            ? encoded.map(1, record -> requireKey(record, topic.name()))
                            : encoded;
                };
        boolean isDeletion = topic.isNew() && pipeline.startsWithTombstones(given.get());
        return pipeline.write(
                call,
                key,
                isDeletion ? existingTarget(call, topic.name()) : topic,
                records,
                delays::delayOf,
                ProduceRequest.acks(call),
                !ProduceRequest.isAsync(call));
    }
}
