package io.taffrail.gateway.rest;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;

/** Describes {@code /transactions} in OpenAPI. */
final class TransactionsDescription {

    private static final String EXAMPLE =
            "{\"records\":[{\"topic\":\"payments\",\"key\":\"p1\",\"value\":{\"eur\":5}}],"
                    + "\"offsets\":{\"billing\":[{\"topic\":\"orders\",\"partition\":0,"
                    + "\"offset\":41}]}}";

    private TransactionsDescription() {}

    static void describe(OpenAPI api) {
        var body = new MediaType().schema(new ObjectSchema()).example(EXAMPLE);
        api.path(
                "/transactions",
                new PathItem()
                        .post(
                                new Operation()
                                        .addTagsItem("records")
                                        .summary("Write to several topics atomically")
                                        .description(
                                                "Atomically writes records to any topics and commits group offsets (each the offset of the"
                                                        + " last processed record).")
                                        .addParametersItem(
                                                new Parameter()
                                                        .in("header")
                                                        .name(RequestKey.HEADER)
                                                        .description(
                                                                "makes the request safe to retry")
                                                        .schema(new StringSchema()))
                                        .requestBody(
                                                new RequestBody()
                                                        .content(
                                                                new Content()
                                                                        .addMediaType(
                                                                                "application/json",
                                                                                body)))
                                        .responses(
                                                new ApiResponses()
                                                        .addApiResponse(
                                                                "200",
                                                                answer(
                                                                        "the position of each record"))
                                                        .addApiResponse(
                                                                "504",
                                                                answer(
                                                                        "the outcome is unknown")))));
    }

    private static ApiResponse answer(String description) {
        return new ApiResponse().description(description);
    }
}
