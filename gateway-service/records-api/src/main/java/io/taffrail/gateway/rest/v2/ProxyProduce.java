package io.taffrail.gateway.rest.v2;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.json.JsonArray;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordEnvelope;
import io.taffrail.gateway.rest.read.ProxyFormats;
import io.taffrail.gateway.rest.write.ArrayRecords;
import io.taffrail.gateway.rest.write.JsonResponseWriter;
import io.taffrail.gateway.rest.write.Outcomes;
import io.taffrail.gateway.rest.write.RecordSource;
import io.taffrail.gateway.rest.write.RequestKey;
import io.taffrail.gateway.rest.write.RequestSchemas;
import io.taffrail.gateway.rest.write.WritePipeline;
import io.taffrail.gateway.rest.write.WriteTarget;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /topics/{t}} of the REST proxy v2 API. The records are in an envelope, and the
 * response is 200 with an error code per record. The media type determines the encoding of keys and
 * values.
 */
public final class ProxyProduce {

    private static final String JSON_V2 = "application/vnd.kafka.json.v2+json";
    private static final String RESPONSE_V2 = "application/vnd.kafka.v2+json";

    private final WritePipeline pipeline;
    private final KnownSchemas schemas;
    private final Clock clock;

    public ProxyProduce(WritePipeline pipeline, KnownSchemas schemas, Clock clock) {
        this.pipeline = pipeline;
        this.schemas = schemas;
        this.clock = clock;
    }

    /**
     * @param partition the partition for all records, or -1
     */
    public void post(HttpCall call, String topicName, int partition)
            throws IOException, InterruptedException {
        // Check before reading the body, which may be long.
        DataFormat format = format(call, topicName);
        RequestKey key = RequestKey.of(call);
        boolean isAsync = key == null && call.flag("async");
        Outcomes outcomes;
        ProxySchemas ofRecords;
        try (Body body = pipeline.bodies().readElements(call.request())) {
            long nowMs = clock.nowMs();
            var topic =
                    new WriteTarget(
                            pipeline.topics(),
                            topicName,
                            call.caller(),
                            () -> topic(call, topicName, partition));
            ofRecords = schemas(call, body.bytes(), format, topic);
            var form = new Form(format, ofRecords, partition, nowMs);
            Supplier<RecordSource> records = () -> records(body.bytes(), form, topicName);
            if (key != null) {
                key.update(body.bytes());
            }
            outcomes = pipeline.write(call, key, topic, records, ProduceAcks.ALL, !isAsync);
        }
        try (outcomes) {
            if (isAsync && outcomes.rejectedCount() == 0) {
                call.empty(204);
            } else {
                respond(call, outcomes, ofRecords);
            }
        }
    }

    /** The encoding and partition of a request's records. */
    private record Form(DataFormat format, ProxySchemas schemas, int partition, long nowMs) {}

    private ProxySchemas schemas(HttpCall call, byte[] body, DataFormat format, WriteTarget topic) {
        if (!format.needsSchema() || recordsArray(body) == null) {
            return ProxySchemas.NONE;
        }
        var named = new RequestSchemas(schemas, topic.checked(), call.caller());
        return ProxySchemas.of(body, format, named);
    }

    private TopicImage topic(HttpCall call, String name, int partition) {
        TopicImage topic = orProblem(pipeline.topics().findOrCreate(name, call.caller()));
        if (partition >= 0 && topic.partition(partition) == null) {
            throw new ProblemException(ProxyTopics.unknownPartition(topic, partition));
        }
        return topic;
    }

    private static void respond(HttpCall call, Outcomes outcomes, ProxySchemas schemas)
            throws IOException {
        var response = new JsonResponseWriter(call, 200, RESPONSE_V2);
        JsonBytes out = response.part();
        out.ascii("{\"offsets\":[");
        outcomes.forEach((index, partition, offset, _, rejection) -> {
            if (index > 0) {
                out.raw((byte) ',');
            }
            appendOutcome(out, partition, offset, rejection);
            response.sendIfFull();
        });
        out.ascii("],\"key_schema_id\":").ascii(idOf(schemas.keys()));
        out.ascii(",\"value_schema_id\":").ascii(idOf(schemas.values())).raw((byte) '}');
        response.end();
    }

    private static String idOf(RequestSchemas.@Nullable Chosen schema) {
        return schema == null ? "null" : Integer.toString(schema.id());
    }

    private static void appendOutcome(
            JsonBytes out, int partition, long offset, @Nullable Rejection rejection) {
        if (rejection == null) {
            out.ascii("{\"partition\":").number(partition);
            out.ascii(",\"offset\":").number(offset);
            out.ascii(",\"error_code\":null,\"error\":null}");
        } else {
            Problem problem = Problem.of(rejection);
            // The topic exists, so the error refers to the partition.
            boolean isPartition = problem.errorCode() == Problem.UNKNOWN_TOPIC;
            out.ascii("{\"partition\":null,\"offset\":null,\"error_code\":");
            out.number(isPartition ? Problem.UNKNOWN_PARTITION : problem.errorCode())
                    .ascii(",\"error\":")
                    .string(problem.detail());
            out.raw((byte) '}');
        }
    }

    private static DataFormat format(HttpCall call, String topic) {
        String mediaType = call.mediaType();
        DataFormat format =
                switch (mediaType) {
                    case "application/json" -> DataFormat.JSON;
                    case RESPONSE_V2 -> DataFormat.PLAIN_BASE64;
                    default -> ProxyFormats.ofMediaType(mediaType);
                };
        if (format == null) {
            throw new ProblemException(
                    Problem.unsupportedMediaType(
                            "this endpoint accepts "
                                    + JSON_V2
                                    + ", or binary, text, avro, jsonschema or protobuf in place of json; to send any body as a"
                                    + " record, post it to /topics/"
                                    + topic
                                    + "/records"));
        }
        return format;
    }

    private static RecordSource records(byte[] body, Form form, String topic) {
        JsonArray array = recordsArray(body);
        if (array == null) {
            throw new ProblemException(
                    Problem.unprocessable(
                            "the body is not an object with a \"records\" array; to send any body as a"
                                    + " record, post it to /topics/"
                                    + topic
                                    + "/records"));
        }
        var records = new ArrayRecords(array, (at, index) -> record(body, at, index, form));
        if (!records.hasNext()) {
            throw new ProblemException(
                    Problem.unprocessable("\"records\" is empty: send at least one record"));
        }
        return records;
    }

    private static NewRecord record(byte[] body, JsonArray at, int index, Form form) {
        if (!at.isObject()) {
            throw new ProblemException(
                    Problem.unprocessable("record " + index + " is not an object"));
        }
        try {
            var fields = new JsonObject(body, at.start(), at.end());
            NewRecord record =
                    RecordEnvelope.read(fields, form.format(), form.format(), form.nowMs());
            if (record.delay() != null) {
                throw new RecordEnvelope.Malformed(
                        "this endpoint does not schedule records: use POST /topics/{topic}/records?mode=record");
            }
            record = form.format().needsSchema() ? form.schemas().encode(record, index) : record;
            return form.partition() < 0 ? record : record.withPartition(form.partition());
        } catch (RecordEnvelope.Malformed e) {
            throw new ProblemException(
                    Problem.unprocessable("record " + index + ": " + e.getMessage()));
        }
    }

    private static @Nullable JsonArray recordsArray(byte[] body) {
        if (!JsonObject.isObject(body, 0, body.length)) {
            JsonFault fault = JsonFault.of(body, 0, body.length);
            if (fault != null) {
                throw new ProblemException(
                        Problem.badRequest("the body is not valid JSON at " + fault));
            }
            return null;
        }
        var fields = new JsonObject(body, 0, body.length);
        while (fields.next()) {
            if (fields.name().equals("records") && fields.isArray()) {
                return fields.array();
            }
        }
        return null;
    }
}
