package io.taffrail.gateway.app.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.http.route.RouteTable;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The OpenAPI document has every route, with types that real requests and responses match. */
@Tag("slow")
class OpenApiTest {
    /** Pages and the routes of libraries. A controller adds its own routes where it runs. */
    private static final String NOT_DESCRIBED =
            "/|/ui|/ui/(?!v1).*|/(actuator|openapi|swagger|error|controller).*|.*\\*";

    private static final Set<String> WRITES_WITHOUT_A_BODY =
            Set.of(
                    "/v3/clusters/{cluster}/user-groups/{group}/members/{user}",
                    "/v3/clusters/{cluster}/brokers/{broker}/drain",
                    "/v3/clusters/{cluster}/brokers/{broker}/decommission",
                    "/topics/{topic}/webhooks/{name}/skip",
                    "/topics/{topic}/webhooks/{name}/test",
                    "/topics/{topic}/webhooks/{name}/retry",
                    "/topics/{topic}/queues/{group}/retry",
                    "/topics/{topic}/webhooks/{name}/targets/{key}/test",
                    "/topics/{topic}/webhooks/{name}/targets/{key}/resume",
                    "/topics/{topic}/webhooks/{name}/targets/{key}/skip",
                    "/topics/{topic}/webhooks/{name}/records/{partition}/{offset}/resend",
                    "/topics/{topic}/queues/{group}/records/{partition}/{offset}/resend",
                    "/ui/v1/canary/drill",
                    "/ui/v1/connectors/{cluster}");

    private static MemoryGateway gateway;
    private static HttpClient client;
    private static OpenApiDocument document;

    @BeforeAll
    static void start() throws Exception {
        gateway = MemoryGateway.start(Map.of());
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        document = new OpenApiDocument(send("GET", "/openapi.json", "application/json", "").body());
    }

    @AfterAll
    static void stop() {
        client.close();
        gateway.close();
    }

    @Test
    void theDocumentAndTheRouteTableHaveTheSameRoutes() {
        assertThat(document.operations().keySet())
                .containsExactlyInAnyOrderElementsOf(
                        RouteTable.all().stream()
                                .filter(route -> !route.pattern().matches(NOT_DESCRIBED))
                                .toList());
    }

    @Test
    void theTableKnowsEveryQueryParameterOfTheControllersAndTheDocument() {
        var softly = new SoftAssertions();
        document.operations()
                .forEach((route, operation) ->
                        softly.assertThat(
                                        operation
                                                .path("parameters")
                                                .valueStream()
                                                .filter(each ->
                                                        each.get("in").asString().equals("query"))
                                                .map(each -> each.get("name").asString()))
                                .as(route.toString())
                                .containsExactlyInAnyOrderElementsOf(route.parameters()));
        softly.assertAll();
    }

    @Test
    void everyRouteHasRequestAndResponseTypes() {
        List<String> untyped = new ArrayList<>();
        document.operations()
                .forEach((route, operation) -> {
                    boolean needsBody =
                            route.method().startsWith("P")
                                    && !WRITES_WITHOUT_A_BODY.contains(route.pattern());
                    if (needsBody && !isTyped(operation.path("requestBody"))) {
                        untyped.add(route + " request");
                    }
                    JsonNode responses = operation.get("responses");
                    if (responses.propertyNames().stream()
                            .noneMatch(status -> status.compareTo("300") < 0)) {
                        untyped.add(route + " success");
                    }
                    responses.forEachEntry((status, response) -> {
                        boolean mayBeEmpty =
                                status.matches("101|204|304")
                                        || status.equals("201")
                                                && route.pattern().contains("/acls");
                        if (!mayBeEmpty && !isTyped(response)) {
                            untyped.add(route + " " + status);
                        }
                    });
                });

        assertThat(untyped).isEmpty();
    }

    private static boolean isTyped(JsonNode message) {
        JsonNode bareObject = JsonMapper.shared().readTree("{\"type\":\"object\"}");
        return !message.path("content").isEmpty()
                && message.get("content")
                        .valueStream()
                        .map(mediaType -> mediaType.path("schema"))
                        .noneMatch(schema -> schema.isEmpty() || schema.equals(bareObject));
    }

    @Test
    void referencesResolveAndOperationIdsAreUnique() {
        assertThat(document.brokenReferences()).isEmpty();
        assertThat(document.operations().values())
                .map(operation -> operation.get("operationId").asString())
                .doesNotHaveDuplicates();
    }

    @Test
    void aMissingUndeclaredOrMistypedFieldIsAViolation() throws Exception {
        JsonNode page =
                document.operations()
                        .get(RouteTable.of("GET", "/topics/{topic}/records"))
                        .at("/responses/200");

        for (String fields : List.of("", ",\"next\":\"n\",\"more\":1", ",\"next\":1")) {
            assertThat(
                            document.violations(
                                    page, "application/json", "{\"records\":[]" + fields + "}"))
                    .hasSize(1);
        }
    }

    @Test
    void requestsAndResponsesMatchTheirTypes() throws Exception {
        List<String> violations = new ArrayList<>();
        String guid = "";
        for (String line :
                new ClassPathResource("openapi-requests.txt")
                        .getContentAsString(UTF_8)
                        .split("\n")) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] words =
                    line.replace("~", "/v3/clusters/local").replace("GUID", guid).split(" +", 5);
            String mediaType = words.length > 3 ? words[3] : "application/json";
            String body = words.length > 4 ? words[4].replace("<LF>", "\n") : "";
            HttpResponse<String> response = send(words[1], words[2], mediaType, body);
            if (!words[0].equals(String.valueOf(response.statusCode()))) {
                violations.add(line + " returned " + response.statusCode() + " " + response.body());
            }
            JsonNode operation = document.operations().get(document.route(words[1], words[2]));
            violations(operation, mediaType, body, response)
                    .forEach(each -> violations.add(line + ": " + each));
            if (guid.isEmpty() && response.body().contains("\"guid\"")) {
                guid = JsonMapper.shared().readTree(response.body()).get("guid").asString();
            }
        }

        assertThat(String.join("\n", violations)).isEmpty();
    }

    private static List<String> violations(
            JsonNode operation, String mediaType, String body, HttpResponse<String> response)
            throws Exception {
        JsonNode responses = operation.get("responses");
        String status = String.valueOf(response.statusCode());
        JsonNode described =
                responses.path(
                        responses.has(status) || response.statusCode() < 400 ? status : "default");
        String contentType = response.headers().firstValue("Content-Type").orElse("");
        List<String> all =
                new ArrayList<>(document.violations(described, contentType, response.body()));
        if (!body.isEmpty()) {
            all.addAll(document.violations(operation.path("requestBody"), mediaType, body));
        }
        return all;
    }

    private static HttpResponse<String> send(
            String method, String path, String mediaType, String body) throws Exception {
        var request =
                HttpRequest.newBuilder(gateway.uri(path))
                        .timeout(Duration.ofSeconds(60))
                        .header(body.isEmpty() ? "Accept" : "Content-Type", mediaType)
                        .method(method, BodyPublishers.ofString(body));
        return client.send(request.build(), BodyHandlers.ofString());
    }
}
