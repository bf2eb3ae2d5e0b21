package io.taffrail.gateway.rest;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;

/** Describes the tables of compacted topics in OpenAPI. */
final class TableDescription {

    private static final String IF_MATCH =
            "write only if the record still has this ETag; * matches any record";
    private static final String IF_NONE_MATCH = "* to write only if the key has no record";

    private TableDescription() {}

    static void describe(OpenAPI api) {
        api.path(
                "/topics/{topic}/table",
                new PathItem()
                        .get(
                                operation(
                                                "Read a table",
                                                "Reads the latest record of each key of a compacted"
                                                        + " topic, as a page, NDJSON or server-sent"
                                                        + " events.")
                                        .addParametersItem(
                                                in("query", "prefix", "a prefix of the keys"))
                                        .addParametersItem(
                                                in(
                                                        "query",
                                                        "from",
                                                        "resume:TOKEN from the previous page"))
                                        .addParametersItem(
                                                in(
                                                        "query",
                                                        "limit",
                                                        "the maximum number of records"))
                                        .addParametersItem(isolation())
                                        .responses(
                                                answers(
                                                        "200",
                                                        "records, and the token of the next page"))));
        api.path(
                "/topics/{topic}/table/{key}",
                new PathItem()
                        .get(
                                ofKey(
                                                "Read a key",
                                                "Reads the latest record of a key, or only its value with Accept: application/octet-stream.")
                                        .addParametersItem(isolation())
                                        .responses(answers("200", "the record, with its ETag")))
                        .put(
                                conditional(
                                                "Write a key",
                                                "Writes the body as the new value of a key.")
                                        .requestBody(
                                                new RequestBody()
                                                        .description("the value, unchanged")
                                                        .content(
                                                                new Content()
                                                                        .addMediaType(
                                                                                "*/*", text())))
                                        .responses(
                                                changes()
                                                        .addApiResponse(
                                                                "201", answer("the key is new"))))
                        .delete(
                                conditional("Delete a key", "Writes a tombstone for a key.")
                                        .responses(changes())));
    }

    private static Operation operation(String summary, String description) {
        return new Operation()
                .addTagsItem("records")
                .summary(summary)
                .description(description)
                .addParametersItem(in("path", "topic", "a topic with cleanup.policy=compact"));
    }

    private static Operation ofKey(String summary, String description) {
        return operation(summary, description)
                .addParametersItem(in("path", "key", "the key, in the key_format"))
                .addParametersItem(
                        in(
                                "query",
                                "key_format",
                                "auto (text, otherwise a long or an int), string, int, long or base64"));
    }

    private static Parameter isolation() {
        return in("query", "isolation", RecordsDescription.ISOLATION);
    }

    private static Operation conditional(String summary, String description) {
        return ofKey(summary, description)
                .addParametersItem(in("header", "If-Match", IF_MATCH))
                .addParametersItem(in("header", "If-None-Match", IF_NONE_MATCH))
                .addParametersItem(
                        in(
                                "header",
                                "Idempotency-Key",
                                "writes once, however often the request is retried; cannot be combined with a condition"));
    }

    private static ApiResponses changes() {
        return answers("200", "partition, offset and timestamp, with the new ETag")
                .addApiResponse(
                        "409", answer("an open transaction hides whether the key has changed"))
                .addApiResponse(
                        "412", answer("the record has changed; the response has its current ETag"));
    }

    private static ApiResponses answers(String status, String description) {
        return new ApiResponses()
                .addApiResponse(status, answer(description))
                .addApiResponse("404", answer("no such topic, or the key has no record"))
                .addApiResponse("422", answer("the topic is not compacted"))
                .addApiResponse("503", answer("the table is loading: retry"));
    }

    private static ApiResponse answer(String description) {
        return new ApiResponse().description(description);
    }

    private static MediaType text() {
        return new MediaType().schema(new StringSchema());
    }

    private static Parameter in(String place, String name, String description) {
        return new Parameter()
                .in(place)
                .name(name)
                .required(place.equals("path"))
                .description(description)
                .schema(new StringSchema());
    }
}
