package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.origin.ClientAddress;
import io.taffrail.gateway.produce.Delay;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordEnvelope;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.TopicRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

/**
 * The delays of one request's records. A record's own time takes precedence over that of the
 * request. With an idempotency key, the generated ids follow from it, so a retry reports the same.
 */
public final class RequestDelays {

    private final @Nullable Delay ofRequest;
    private final @Nullable UUID seed;

    /** With a key, the delays of the records that {@link #source} has returned so far. */
    private final List<@Nullable Delay> seen = new ArrayList<>();

    private @Nullable RecordSource source;
    private long count;

    private RequestDelays(@Nullable Delay ofRequest, @Nullable UUID seed) {
        this.ofRequest = ofRequest;
        this.seed = seed;
    }

    /**
     * @param isSingle whether the body is one value
     */
    static RequestDelays of(HttpCall call, @Nullable RequestKey key, boolean isSingle, long nowMs) {
        Delay delay = parse(call, nowMs);
        if (delay != null && delay.chosenId() != null && !isSingle) {
            throw bad(
                    "Deliver-Id names a single record: with mode=record, give each record a deliver_id field");
        }
        if (delay != null && !delay.hasTime()) {
            throw bad("Deliver-Id needs a time: add Deliver-After or Deliver-At");
        }
        if (delay != null && ProduceRequest.of(call).timestampMs() != null) {
            throw bad("a scheduled record gets the time of its delivery: omit the timestamp");
        }
        if (delay != null && ProduceRequest.acks(call) != ProduceAcks.ALL) {
            throw bad("a scheduled record is always written with acks=all: omit acks");
        }
        boolean mayHaveDelays =
                delay != null || (key != null && !isSingle && NdjsonLines.hasEnvelopes(call));
        return new RequestDelays(
                delay, key != null && mayHaveDelays ? key.seed(call.caller(), call.path()) : null);
    }

    /** Whether the request as a whole has a delay. */
    public static boolean areIn(HttpCall call) {
        return parse(call, 0) != null;
    }

    private static @Nullable Delay parse(HttpCall call, long nowMs) {
        Delay.Names headers = Delay.Names.HEADERS;
        Delay.Names query = Delay.Names.FIELDS;
        String at = option(call, headers.at(), query.at());
        try {
            // Query decoding turns an unencoded + into a space.
            return Delay.parse(
                    headers,
                    option(call, headers.after(), query.after()),
                    at == null ? null : at.replaceFirst(" (?=[0-9]{2}:[0-9]{2}$)", "+"),
                    option(call, headers.id(), query.id()),
                    nowMs);
        } catch (RecordEnvelope.Malformed e) {
            throw bad(String.valueOf(e.getMessage()));
        }
    }

    private static @Nullable String option(HttpCall call, String header, String parameter) {
        if (call.header(header) == null && call.query(parameter) == null) {
            return null;
        }
        List<String> values = new ArrayList<>(call.queryAll(parameter));
        // The container decodes a header as Latin-1.
        Collections.list(call.request().getHeaders(header))
                .forEach(value ->
                        values.add(
                                new String(
                                                value.getBytes(StandardCharsets.ISO_8859_1),
                                                StandardCharsets.UTF_8)
                                        .strip()));
        if (values.size() > 1) {
            throw bad(
                    "%s or %s was sent %d times: send it once"
                            .formatted(header, parameter, values.size()));
        }
        return values.getFirst();
    }

    private static ProblemException bad(String detail) {
        return new ProblemException(Problem.badRequest(detail));
    }

    /**
     * @param nowMs the default timestamp with which the record was parsed
     */
    NewRecord apply(NewRecord record, long nowMs) {
        long index = count++;
        Delay delay = record.delay();
        if (ofRequest != null) {
            delay =
                    delay == null
                            ? ofRequest.acceptedAt(nowMs).seeded(ofRequest.seed(), index)
                            : delay.orTimeOf(ofRequest);
        }
        return delay == null
                ? record
                : record.withDelay(seed == null ? delay : delay.seeded(seed, index));
    }

    /** Each call starts at the first record of the body. */
    RecordSource apply(RecordSource records, long nowMs) {
        if (ofRequest == null && seed == null) {
            return records;
        }
        seen.clear();
        count = 0;
        RecordSource delayed =
                records.map(
                        1,
                        given -> {
                            NewRecord record = apply(given, nowMs);
                            if (seed != null) {
                                seen.add(record.delay());
                            }
                            return record;
                        });
        source = delayed;
        return delayed;
    }

    /** The delay of a record of a request with a key, or null. The body must still be open. */
    @Nullable Delay delayOf(int index) {
        if (seed == null) {
            return null;
        }
        try {
            // A retry that today's schemas reject was not read to its end.
            while (index >= seen.size() && source != null && source.hasNext()) {
                source.next();
            }
        } catch (ProblemException unreadable) {
            source = null;
        }
        return index < seen.size()
                ? seen.get(index)
                : ofRequest == null ? null : ofRequest.seeded(seed, index);
    }

    /** Gives the records of a transaction with a key their repeatable ids. */
    static AtomicWrite seeded(UUID seed, AtomicWrite write) {
        if (write.records().stream().allMatch(each -> each.record().delay() == null)) {
            return write;
        }
        var delays = new RequestDelays(null, seed);
        List<TopicRecord> records = new ArrayList<>();
        for (TopicRecord each : write.records()) {
            records.add(new TopicRecord(each.topic(), delays.apply(each.record(), 0)));
        }
        return new AtomicWrite(records, write.nextOffsets());
    }

    /** Responds to a request whose only record is pending. */
    static void respond(HttpCall call, String topic, Delay delay) throws IOException {
        call.response()
                .setHeader(
                        "Location",
                        ClientAddress.prefix(call.request())
                                + "/topics/"
                                + topic
                                + "/scheduled/"
                                + UriUtils.encode(delay.id(), StandardCharsets.UTF_8));
        if ("minimal".equals(call.preference("return"))) {
            call.empty(202);
            return;
        }
        var out = new JsonBytes(160).ascii("{\"topic\":").string(topic).raw((byte) ',');
        delay.appendResult(out, new IsoTime());
        call.json(202, out.ascii("}\n").toByteArray());
    }
}
