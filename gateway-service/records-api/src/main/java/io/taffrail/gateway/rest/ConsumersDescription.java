package io.taffrail.gateway.rest;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;

/**
 * Describes the consumers of version 2 of the REST proxies in OpenAPI, since they are a plain
 * servlet too.
 */
final class ConsumersDescription {

    private static final String RETRY =
            "the number of the batch to return, counting polls from 1. The number of the last batch"
                    + " (header Kafka-Batch) returns the same records again, and the following number returns the"
                    + " next batch. A client that always sends it can retry a poll whose response was lost";

    private ConsumersDescription() {}

    static void describe(OpenAPI api) {
        api.path(
                "/consumers/{group}",
                new PathItem()
                        .post(
                                operation(
                                                "Create a consumer",
                                                "Creates a consumer instance. Fields: name, format (binary, json, text, avro, jsonschema,"
                                                        + " protobuf), auto.offset.reset, auto.commit.enable, isolation.level, fetch.min.bytes,"
                                                        + " consumer.request.timeout.ms.",
                                                "200")
                                        .addParametersItem(path("group"))));
        api.path(
                instance(""),
                item().delete(
                                operation(
                                        "Delete a consumer",
                                        "Commits offsets and leaves the group.",
                                        "204")));
        api.path(
                instance("/subscription"),
                item().post(
                                operation(
                                        "Subscribe",
                                        "Subscribes to topics or to a topic_pattern.",
                                        "204"))
                        .get(operation("Subscription", "Returns the subscribed topics.", "200"))
                        .delete(operation("Unsubscribe", "Ends the subscription.", "204")));
        api.path(
                instance("/assignments"),
                item().post(
                                operation(
                                        "Assign",
                                        "Assigns exactly these partitions to the consumer.",
                                        "204"))
                        .get(operation("Assignments", "Returns the assigned partitions.", "200")));
        api.path(
                instance("/records"),
                item().get(
                                operation(
                                                "Poll",
                                                "Returns the next records. With auto commit, they count as processed at the next poll.",
                                                "200")
                                        .addParametersItem(
                                                query(
                                                        "timeout",
                                                        "how long to wait, in ms; up to 60000"))
                                        .addParametersItem(
                                                query(
                                                        "max_bytes",
                                                        "the maximum response size; up to 64 MiB"))
                                        .addParametersItem(query("retry", RETRY))));
        api.path(
                instance("/offsets"),
                item().post(
                                operation(
                                        "Commit",
                                        "Commits the offsets of the last processed records; without a body, commits everything that"
                                                + " was delivered.",
                                        "200"))
                        .get(
                                operation(
                                                "Committed",
                                                "Returns the committed offsets of the partitions in the body or query.",
                                                "200")
                                        .addParametersItem(query("partition", "topic:0"))));
        api.path(
                instance("/positions"),
                item().post(operation("Seek", "Seeks to offsets or timestamps.", "204")));
        api.path(
                instance("/positions/beginning"),
                item().post(
                                operation(
                                        "Seek to the beginning",
                                        "Applies to the given partitions.",
                                        "204")));
        api.path(
                instance("/positions/end"),
                item().post(
                                operation(
                                        "Seek to the end",
                                        "Applies to the given partitions.",
                                        "204")));
    }

    private static String instance(String what) {
        return "/consumers/{group}/instances/{instance}" + what;
    }

    private static PathItem item() {
        return new PathItem().addParametersItem(path("group")).addParametersItem(path("instance"));
    }

    private static Operation operation(String summary, String description, String status) {
        return new Operation()
                .addTagsItem("consumers")
                .summary(summary)
                .description(description)
                .responses(
                        new ApiResponses()
                                .addApiResponse(status, answer("done"))
                                .addApiResponse("404", answer("40403: consumer instance not found"))
                                .addApiResponse(
                                        "409",
                                        answer(
                                                "40903: not allowed in the consumer's current state"))
                                .addApiResponse(
                                        "503",
                                        answer(
                                                "temporarily unavailable: retry after Retry-After")));
    }

    private static ApiResponse answer(String description) {
        return new ApiResponse().description(description);
    }

    private static Parameter path(String name) {
        return new Parameter().in("path").name(name).required(true).schema(new StringSchema());
    }

    private static Parameter query(String name, String description) {
        return new Parameter()
                .in("query")
                .name(name)
                .description(description)
                .schema(new StringSchema());
    }
}
