package io.taffrail.gateway.admin;

import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonArray;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.rest.write.Outcomes;
import io.taffrail.gateway.rest.write.RecordSource;
import io.taffrail.gateway.rest.write.RequestKey;
import io.taffrail.gateway.rest.write.RequestSchemas;
import io.taffrail.gateway.rest.write.WritePipeline;
import io.taffrail.gateway.rest.write.WriteTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A v3 produce batch: {@code {"entries":[{"id":"1", record},..]}}. */
final class RecordBatch {

    /** Confluent's default for produce.batch.maximum.entries. */
    static final int ENTRIES_MAX = 10;

    private static final int ID_CHARS_MAX = 80;

    private final RequestSchemas schemas;
    private final long nowMs;
    private final List<Entry> entries;

    /**
     * @param body null if the record could not be parsed; {@code problem} then has the reason
     */
    private record Entry(String id, @Nullable RecordBody body, @Nullable Problem problem) {}

    /**
     * @throws ProblemException 42208 when the body is not a batch
     */
    RecordBatch(byte[] body, RequestSchemas schemas, long nowMs) {
        this.schemas = schemas;
        this.nowMs = nowMs;
        this.entries = entries(body);
    }

    /**
     * Writes the valid entries and returns the response body. With an idempotency key, it writes
     * all entries or none.
     */
    byte[] write(
            WritePipeline pipeline,
            HttpCall call,
            @Nullable RequestKey key,
            WriteTarget topic,
            RecordReports reports)
            throws IOException, InterruptedException {
        List<Entry> sent =
                entries.stream().filter(entry -> key != null || entry.body() != null).toList();
        Map<String, Problem> problems = new HashMap<>();
        var successes = new JsonBytes(256 * entries.size());
        try (Outcomes outcomes =
                pipeline.write(
                        call,
                        key,
                        topic,
                        () -> RecordSource.of(sent.stream().map(RecordBatch::record).toList()),
                        ProduceAcks.ALL,
                        true)) {
            outcomes.forEach((index, partition, offset, timestampMs, rejected) -> {
                Entry entry = sent.get(index);
                if (rejected != null) {
                    problems.put(entry.id(), Cluster.problem(rejected));
                } else {
                    begin(successes, entry.id());
                    reports.fields(successes, entry.body(), partition, offset, timestampMs);
                    successes.raw((byte) '}');
                }
            });
        }
        var failures = new JsonBytes(128);
        for (Entry entry : entries) {
            Problem problem = sent.contains(entry) ? problems.get(entry.id()) : entry.problem();
            if (problem != null) {
                begin(failures, entry.id());
                RecordReports.error(failures, problem);
                failures.raw((byte) '}');
            }
        }
        return response(successes, failures);
    }

    private static NewRecord record(Entry entry) {
        if (entry.body() == null) {
            throw new ProblemException(Objects.requireNonNull(entry.problem()));
        }
        return entry.body().record();
    }

    private static byte[] response(JsonBytes successes, JsonBytes failures) {
        var out = new JsonBytes(successes.size() + failures.size() + 64);
        out.ascii("{\"successes\":[").raw(successes.array(), 0, successes.size());
        out.ascii("],\"failures\":[").raw(failures.array(), 0, failures.size());
        return out.ascii("]}").toByteArray();
    }

    private static void begin(JsonBytes out, String id) {
        if (out.size() > 0) {
            out.raw((byte) ',');
        }
        out.ascii("{\"id\":").string(id).raw((byte) ',');
    }

    private List<Entry> entries(byte[] body) {
        JsonArray array = array(body);
        List<Entry> entries = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        while (array.next()) {
            if (!array.isObject()) {
                throw invalid("Entry " + entries.size() + " is not a JSON object.");
            }
            String id = id(body, array, entries.size());
            if (!ids.add(id)) {
                throw invalid(
                        "The id "
                                + id
                                + " occurs more than once. Each entry requires a unique id.");
            }
            entries.add(entry(id, body, array));
        }
        if (entries.isEmpty() || entries.size() > ENTRIES_MAX) {
            throw invalid(
                    "The batch has "
                            + entries.size()
                            + " entries, but must have 1 to "
                            + ENTRIES_MAX
                            + ". To send more, stream them to /records.");
        }
        return entries;
    }

    private Entry entry(String id, byte[] body, JsonArray at) {
        try {
            return new Entry(id, RecordBody.read(body, at.start(), at.end(), nowMs, schemas), null);
        } catch (RecordBody.Malformed e) {
            return new Entry(id, null, e.problem());
        }
    }

    private static String id(byte[] body, JsonArray at, int index) {
        var fields = new JsonObject(body, at.start(), at.end());
        while (fields.next()) {
            if (fields.name().equals("id") && fields.isString()) {
                String id = fields.text();
                if (!id.isEmpty() && id.length() <= ID_CHARS_MAX) {
                    return id;
                }
            }
        }
        throw invalid(
                "Entry "
                        + index
                        + " has no valid id. Use a string of 1 to "
                        + ID_CHARS_MAX
                        + " characters.");
    }

    private static JsonArray array(byte[] body) {
        if (JsonObject.isObject(body, 0, body.length)) {
            var fields = new JsonObject(body, 0, body.length);
            while (fields.next()) {
                if (fields.name().equals("entries") && fields.isArray()) {
                    return fields.array();
                }
            }
        }
        JsonFault fault = JsonFault.of(body, 0, body.length);
        if (fault != null) {
            throw new ProblemException(
                    Problem.badRequest("The request body is not JSON at " + fault));
        }
        throw invalid("The request body must be a JSON object with an \"entries\" array.");
    }

    private static ProblemException invalid(String detail) {
        return new ProblemException(
                new Problem(422, 42208, "produce-batch", "Invalid batch", detail, false));
    }
}
