package io.taffrail.gateway.rest;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import io.taffrail.gateway.cloudevents.StructuredEvent;
import io.taffrail.kernel.Release;
import org.springdoc.core.customizers.OpenApiCustomizer;

/**
 * Describes the paths for records in OpenAPI. Springdoc does not see them, because they are plain
 * servlets.
 */
public final class RecordsDescription implements OpenApiCustomizer {

    private static final String FROM =
            "earliest, latest, -N for the last N of each partition, an ISO time or milliseconds, a"
                    + " duration such as 10m, or resume:TOKEN";

    private static final String CONDITION =
            "search text, key=K, key_prefix=P, header.NAME=V, or /json/pointer with =, !=, <, <=, > or"
                    + " >= and a value";

    static final String ISOLATION =
            "committed (default) excludes records of open and aborted transactions; uncommitted includes them";

    @Override
    public void customise(OpenAPI api) {
        api.setInfo(
                new Info()
                        .title("Taffrail")
                        .version(Release.VERSION)
                        .description("A distributed commit log that anyone can POST to."));
        api.path("/topics/{topic}/records", records());
        api.path("/topics/{topic}/partitions/{partition}/records", partitionRecords());
        api.path("/topics/{topic}/partitions/{partition}/records/{offset}", oneRecord());
        api.path("/topics/{topic}/sse", new PathItem().get(stream("Server-Sent Events")));
        api.path("/topics/{topic}/ws", new PathItem().get(socket("sends every record as a frame")));
        api.path(
                "/topics/{topic}/produce",
                new PathItem().get(socket("each text frame is one record's value")));
        api.path("/ws", new PathItem().get(socketOfMany()));
        api.path("/ui/v1/live", new PathItem().get(dashboardSocket()));
        TableDescription.describe(api);
        TransactionsDescription.describe(api);
        ConsumersDescription.describe(api);
    }

    private static PathItem records() {
        Operation post =
                operation("Append", "Appends the body as one record, or each of its lines.")
                        .addParametersItem(topic())
                        .addParametersItem(query("key", "the record's key"))
                        .addParametersItem(query("key_format", "int or long, for a numeric key"))
                        .addParametersItem(
                                query("key_schema_id", "the schema that encodes the key"))
                        .addParametersItem(
                                query("value_schema_id", "the schema that encodes the value"))
                        .addParametersItem(
                                query(
                                        "partition",
                                        "the partition to append to; by default it is derived from the key"))
                        .addParametersItem(query("timestamp", "milliseconds or ISO 8601"))
                        .addParametersItem(
                                query(
                                        "acks",
                                        "all (default), 1 or 0; with 0 the response has no offset"))
                        .addParametersItem(
                                query("mode", "whether an NDJSON line is a value or a record"))
                        .addParametersItem(
                                query(
                                        "key_from",
                                        "the attribute of a CloudEvent to use as the key, such as"
                                                + " partitionkey"))
                        .addParametersItem(header("Kafka-Key", "the record's key"))
                        .addParametersItem(
                                header("ce-NAME", "an attribute of a CloudEvent in binary mode"))
                        .addParametersItem(header("Kafka-Header-NAME", "a record header"))
                        .addParametersItem(header("Prefer", "return=minimal or respond-async"))
                        .addParametersItem(
                                header(
                                        "Idempotency-Key",
                                        "makes the request safe to retry: its records are written once, and retries get the original"
                                                + " response with Idempotency-Replayed: true"))
                        .requestBody(
                                new RequestBody()
                                        .description(
                                                "with any other content type the body is the value, unchanged")
                                        .content(
                                                new Content()
                                                        .addMediaType("*/*", text())
                                                        .addMediaType(
                                                                "application/x-ndjson", text())
                                                        .addMediaType(
                                                                StructuredEvent.MEDIA_TYPE, text())
                                                        .addMediaType(
                                                                StructuredEvent.BATCH_MEDIA_TYPE,
                                                                text())))
                        .responses(
                                answers("201", "partition, offset and timestamp")
                                        .addApiResponse("200", answer("a result for each line"))
                                        .addApiResponse(
                                                "202",
                                                answer(
                                                        "acks=0: sent to the leader, which does not confirm the write; the response has no offset."
                                                                + " Prefer: respond-async: accepted, without a body"))
                                        .addApiResponse("207", answer("some lines failed"))
                                        .addApiResponse(
                                                "413",
                                                answer(
                                                        "the body exceeds the limit stated in the message"))
                                        .addApiResponse(
                                                "422",
                                                answer(
                                                        "the record does not match the topic's schema, or lacks a key that the topic requires"))
                                        .addApiResponse(
                                                "503",
                                                answer(
                                                        "temporarily unavailable: retry after Retry-After")));
        Operation get =
                operation(
                                "Read",
                                "Reads records as JSON, NDJSON, server-sent events or CloudEvents, depending on Accept.")
                        .addParametersItem(topic())
                        .addParametersItem(query("from", FROM))
                        .addParametersItem(query("partition", "only this partition"))
                        .addParametersItem(query("limit", "the maximum number of records"))
                        .addParametersItem(query("wait", "seconds to wait for the first record"))
                        .addParametersItem(query("filter", CONDITION))
                        .addParametersItem(
                                query(
                                        "search",
                                        CONDITION
                                                + "; searches up to the current end of the log and reports progress"))
                        .addParametersItem(query("to", "where to stop: a time or resume:TOKEN"))
                        .addParametersItem(
                                query(
                                        "order",
                                        "time merges partitions by timestamp, in JSON pages"))
                        .addParametersItem(isolation())
                        .addParametersItem(format())
                        .responses(answers("200", "records, and the token of the next page"));
        Operation delete =
                operation("Append a tombstone", "Appends a record with a key and no value.")
                        .addParametersItem(topic())
                        .addParametersItem(query("key", "the key to delete"))
                        .responses(answers("201", "partition, offset and timestamp"));
        return new PathItem().post(post).get(get).delete(delete);
    }

    private static PathItem partitionRecords() {
        return new PathItem()
                .get(
                        operation("Read one partition", "Reads from an offset.")
                                .addParametersItem(topic())
                                .addParametersItem(path("partition"))
                                .addParametersItem(query("offset", "the first offset"))
                                .addParametersItem(query("timeout", "milliseconds to wait"))
                                .addParametersItem(query("max_bytes", "the maximum size"))
                                .addParametersItem(isolation())
                                .responses(answers("200", "records")));
    }

    private static PathItem oneRecord() {
        return new PathItem()
                .get(
                        operation("Read one record", "Reads the record at an offset.")
                                .addParametersItem(topic())
                                .addParametersItem(path("partition"))
                                .addParametersItem(path("offset"))
                                .addParametersItem(isolation())
                                .responses(answers("200", "the record")));
    }

    private static Operation stream(String name) {
        return operation(name, "Streams records as they are written; resumes from Last-Event-ID.")
                .addParametersItem(topic())
                .addParametersItem(query("from", FROM))
                .addParametersItem(query("filter", CONDITION))
                .addParametersItem(
                        header(
                                "Last-Event-ID",
                                "the id of the last event that the client has received"))
                .addParametersItem(isolation())
                .addParametersItem(format())
                .responses(answers("200", "events"));
    }

    private static Operation socket(String what) {
        return operation("WebSocket", what)
                .addParametersItem(topic())
                .addParametersItem(query("from", FROM))
                .addParametersItem(isolation())
                .addParametersItem(format())
                .responses(
                        answers(
                                "101",
                                "switching to json.v1.taffrail.io, or to bin.v1.taffrail.io if offered"));
    }

    private static Operation socketOfMany() {
        return operation(
                        "WebSocket",
                        "Multiplexes subscriptions, produce requests and consumer lag on one socket."
                                + " {\"type\":\"lag\",\"id\":\"l1\",\"group\":\"billing\"} immediately returns"
                                + " {\"type\":\"lag\",\"id\":\"l1\",\"group\":\"billing\",\"state\":\"Stable\",\"members\":1,\"lag\":2,\"lag_seconds\":3.4,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"committed\":3,\"start\":0,\"end\":5,\"lag\":2,\"lag_seconds\":3.4}]}, and then an update on every change, at most once per second, until {\"type\":\"unsubscribe\",\"id\":\"l1\"}. Without a group, it watches all groups, up to 1000: one frame per group, without partitions, then caught_up; a deleted group has the state Dead. Watching a missing or deleted group by name is an error with status 404.")
                .responses(answers("101", "switching to json.v1.taffrail.io"));
    }

    private static Operation dashboardSocket() {
        return new Operation()
                .addTagsItem("dashboard")
                .summary("WebSocket")
                .description(
                        "Streams the data of the dashboard's pages."
                                + " {\"op\":\"subscribe\",\"id\":\"a\",\"channel\":\"topics\",\"params\":{\"q\":\"orders\"}}"
                                + " returns a snapshot and then changes, at most once per second: a merge patch (RFC 7396), or"
                                + " new elements for events and series. The channels are overview, nodes, topics, topic,"
                                + " groups, group, events and series; their params are the query parameters of the"
                                + " corresponding paths, plus name for a single topic or group. seq numbers the frames: after"
                                + " a gap, subscribe again.")
                .responses(answers("101", "switching to json.v1.taffrail.io"));
    }

    private static Operation operation(String summary, String description) {
        return new Operation().addTagsItem("records").summary(summary).description(description);
    }

    private static ApiResponses answers(String status, String description) {
        return new ApiResponses()
                .addApiResponse(status, answer(description))
                .addApiResponse("400", answer("the error, as application/problem+json"))
                .addApiResponse("404", answer("no such topic or partition"));
    }

    private static ApiResponse answer(String description) {
        return new ApiResponse().description(description);
    }

    private static MediaType text() {
        return new MediaType().schema(new StringSchema());
    }

    private static Parameter format() {
        return query(
                "format", "records (default), or cloudevents to return each record as an event");
    }

    private static Parameter isolation() {
        return query("isolation", ISOLATION);
    }

    private static Parameter topic() {
        return path("topic");
    }

    private static Parameter path(String name) {
        return new Parameter().in("path").name(name).required(true).schema(new StringSchema());
    }

    private static Parameter query(String name, String description) {
        return described("query", name, description);
    }

    private static Parameter header(String name, String description) {
        return described("header", name, description);
    }

    private static Parameter described(String in, String name, String description) {
        return new Parameter()
                .in(in)
                .name(name)
                .description(description)
                .schema(new StringSchema());
    }
}
