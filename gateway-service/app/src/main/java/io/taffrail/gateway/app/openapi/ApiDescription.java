package io.taffrail.gateway.app.openapi;

import io.swagger.v3.core.util.Yaml31;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.PathParameter;
import io.swagger.v3.oas.models.parameters.QueryParameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProxyErrors;
import io.taffrail.gateway.http.route.Route;
import io.taffrail.gateway.http.route.RouteTable;
import io.taffrail.kernel.Release;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springframework.core.io.ClassPathResource;

/**
 * Completes what springdoc derives from the controllers. It adds the files in {@code openapi/},
 * which describe the servlets, and then what all operations have in common: an id, the parameters
 * of the route table, errors and dry runs.
 */
public final class ApiDescription implements OpenApiCustomizer {
    private static final List<String> FILES =
            List.of(
                    "common",
                    "records",
                    "schedules",
                    "queues",
                    "webhooks",
                    "inbound",
                    "proxy",
                    "registry",
                    "controllers");
    private static final String JSON = "application/json";
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
    private static final Set<String> NUMERIC_VARIABLES = Set.of("partition", "offset", "id");

    @Override
    public void customise(OpenAPI api) {
        api.setInfo(
                new Info()
                        .title("Taffrail")
                        .version(Release.VERSION)
                        .description(
                                "A Kafka-compatible distributed commit log with an HTTP API."));
        api.getPaths()
                .values()
                .forEach(path ->
                        path.readOperations().forEach(ApiDescription::correctEmptyResponse));
        FILES.forEach(name -> merge(api, read(name)));
        api.getPaths()
                .forEach((path, item) ->
                        item.readOperationsMap()
                                .forEach((method, operation) ->
                                        complete(api, route(method, path), operation)));
    }

    private static Route route(PathItem.HttpMethod method, String path) {
        return Objects.requireNonNull(
                RouteTable.of(method.name(), path),
                () -> method + " " + path + " has no row in routes.txt");
    }

    /** Springdoc assumes 200 for a {@code ResponseEntity<Void>}. */
    private static void correctEmptyResponse(Operation operation) {
        ApiResponse assumed = operation.getResponses().get("200");
        if (assumed != null && assumed.getContent() == null) {
            operation.getResponses().remove("200");
            operation
                    .getResponses()
                    .putIfAbsent("204", new ApiResponse().description("The request was applied."));
        }
    }

    private static OpenAPI read(String name) {
        try (InputStream in = new ClassPathResource("openapi/" + name + ".yaml").getInputStream()) {
            return Yaml31.mapper().readValue(in, OpenAPI.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void merge(OpenAPI api, OpenAPI part) {
        part.getComponents()
                .getSchemas()
                .forEach((name, schema) -> {
                    if (api.getComponents().getSchemas().put(name, schema) != null) {
                        throw new IllegalStateException(
                                "The OpenAPI type "
                                        + name
                                        + " is defined twice. Rename one of them.");
                    }
                });
        if (part.getComponents().getParameters() != null) {
            part.getComponents().getParameters().forEach(api.getComponents()::addParameters);
        }
        part.getPaths()
                .forEach((path, item) ->
                        item.readOperationsMap()
                                .forEach((method, written) ->
                                        merge(
                                                api.getPaths()
                                                        .computeIfAbsent(path, _ -> new PathItem()),
                                                method,
                                                written)));
    }

    private static void merge(PathItem path, PathItem.HttpMethod method, Operation written) {
        Operation derived = path.readOperationsMap().get(method);
        if (derived == null) {
            path.operation(method, written);
            return;
        }
        if (written.getParameters() != null) {
            written.getParameters().forEach(derived::addParametersItem);
        }
        if (written.getRequestBody() != null) {
            derived.setRequestBody(written.getRequestBody());
        }
        if (written.getResponses() != null) {
            derived.setResponses(written.getResponses());
        }
    }

    private static void complete(OpenAPI api, Route route, Operation operation) {
        operation.setOperationId(operationId(route));
        if (operation.getParameters() != null) {
            operation.setParameters(
                    new ArrayList<>(
                            operation.getParameters().stream()
                                    .map(each -> resolve(api, each))
                                    .toList()));
        }
        VARIABLE.matcher(route.pattern())
                .results()
                .map(match -> match.group(1))
                .forEach(name ->
                        addIfAbsent(
                                operation,
                                new PathParameter()
                                        .name(name)
                                        .schema(
                                                ofType(
                                                        NUMERIC_VARIABLES.contains(name)
                                                                ? "integer"
                                                                : "string"))));
        route.parameters().forEach(name -> addIfAbsent(operation, shared(api, name)));
        route.headers().forEach(name -> addIfAbsent(operation, shared(api, name)));
        if (route.is(Route.Trait.DESTRUCTIVE)) {
            addPlan(api, operation);
        }
        ApiResponses responses = operation.getResponses();
        responses.putIfAbsent("default", new ApiResponse().description("The request failed."));
        responses.forEach((status, response) -> {
            if (status.compareTo("400") >= 0 && !isWritten(response)) {
                response.setContent(errors());
            }
        });
    }

    /** Inlines a reference, so that the parameter's name is known. */
    private static Parameter resolve(OpenAPI api, Parameter parameter) {
        String reference = parameter.get$ref();
        return reference == null
                ? parameter
                : Objects.requireNonNull(
                        api.getComponents()
                                .getParameters()
                                .get(reference.substring(reference.lastIndexOf('/') + 1)),
                        reference);
    }

    /** Springdoc gives an annotated error the content of the success response. */
    private static boolean isWritten(ApiResponse error) {
        return error.getContent() != null
                && error.getContent().values().stream()
                        .anyMatch(type ->
                                type.getSchema() != null
                                        && String.valueOf(type.getSchema().get$ref())
                                                .matches(".*/(Problem|HealthStatus)"));
    }

    /**
     * Derived from the route, because springdoc's ids, such as {@code list_7}, change with every
     * release.
     */
    private static String operationId(Route route) {
        var id = new StringBuilder(route.method().toLowerCase(Locale.ROOT));
        String path =
                route.pattern()
                        .replace("/clusters/{cluster}/", "/")
                        .replace("/-/", "/all/")
                        .replace("{", "by-");
        for (String word : path.split("[^A-Za-z0-9]+", -1)) {
            if (!word.isEmpty()) {
                id.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1));
            }
        }
        return id.toString();
    }

    /** The default description of a parameter that its operation does not describe. */
    private static Parameter shared(OpenAPI api, String name) {
        return api.getComponents()
                .getParameters()
                .getOrDefault(name, new QueryParameter().name(name).schema(ofType("string")));
    }

    private static void addPlan(OpenAPI api, Operation operation) {
        ApiResponse ok =
                operation
                        .getResponses()
                        .computeIfAbsent(
                                "200",
                                _ ->
                                        new ApiResponse()
                                                .description("The plan of a dry run.")
                                                .content(new Content()));
        MediaType result = ok.getContent().get(JSON);
        if (result == null) {
            ok.getContent().addMediaType(JSON, of("Plan"));
        } else if (!hasOwnPlan(api, result.getSchema())) {
            result.setSchema(
                    new JsonSchema().anyOf(List.of(result.getSchema(), of("Plan").getSchema())));
        }
    }

    private static boolean hasOwnPlan(OpenAPI api, Schema<?> result) {
        String reference = String.valueOf(result.get$ref());
        Schema<?> model =
                api.getComponents()
                        .getSchemas()
                        .get(reference.substring(reference.lastIndexOf('/') + 1));
        return model != null
                && model.getProperties() != null
                && model.getProperties().containsKey(PlanRequest.PLAN_ID);
    }

    private static void addIfAbsent(Operation operation, Parameter parameter) {

        boolean isPresent =
                operation.getParameters() != null
                        && operation.getParameters().stream()
                                .anyMatch(each ->
                                        parameter.getName().equals(each.getName())
                                                && parameter.getIn().equals(each.getIn()));
        if (!isPresent) {
            operation.addParametersItem(parameter);
        }
    }

    /** The route and the Accept header determine the media type. */
    private static Content errors() {
        return new Content()
                .addMediaType(Problem.MEDIA_TYPE, of("Problem"))
                .addMediaType(JSON, of("ProxyError"))
                .addMediaType("application/vnd.schemaregistry.v1+json", of("ProxyError"))
                .addMediaType(ProxyErrors.MEDIA_TYPE, of("ProxyError"));
    }

    private static MediaType of(String schemaName) {
        return new MediaType().schema(new JsonSchema().$ref(schemaName));
    }

    private static Schema<?> ofType(String type) {
        return new JsonSchema().types(Set.of(type));
    }
}
