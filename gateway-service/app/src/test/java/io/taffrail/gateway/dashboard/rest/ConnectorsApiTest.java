package io.taffrail.gateway.dashboard.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.taffrail.gateway.app.GatewayProperties;
import io.taffrail.gateway.app.MemoryGateway;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The dashboard's connectors, with a mock Kafka Connect worker. */
@Tag("slow")
class ConnectorsApiTest {

    private static final String CONNECTORS =
            """
            {"orders":{
              "status":{"name":"orders","connector":{"state":"RUNNING","worker_id":"w1:8083"},"type":"sink",
                "tasks":[{"id":0,"state":"FAILED","worker_id":"w1:8083","trace":"ConnectException: no folder"},
                {"id":1,"state":"FAILED","worker_id":"w1:8083","trace":"Login with s3cret failed"}]},
              "info":{"config":{"connector.class":"FileStreamSink","connection.password":"s3cret"}}}}
            """;

    private static final String PLUGINS = "[{\"class\":\"a.SinkConnector\",\"type\":\"sink\"}]";

    private static final String CONFIG =
            """
            {"name":"stored","connector.class":"Sink","topics":"t","connection.password":"s3cret","db.user":"declared"}
            """;
    private static final String DEFINITION = "[{\"name\":\"db.user\",\"type\":\"PASSWORD\"}]";
    private static final String SILENT = "/silent";

    private static final List<String> requests = new CopyOnWriteArrayList<>();
    private static final List<String> bodies = new CopyOnWriteArrayList<>();
    private static final List<JsonNode> stored = new CopyOnWriteArrayList<>();
    private static HttpServer worker;
    private static String address;
    private static MemoryGateway gateway;
    private static HttpClient client;

    @BeforeAll
    static void start() throws Exception {
        worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        worker.createContext(
                "/",
                exchange -> {
                    if (exchange.getRequestURI().getPath().startsWith(SILENT)) {
                        // Close without a response.
                        exchange.close();
                        return;
                    }
                    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
                    requests.add(
                            request + " " + exchange.getRequestHeaders().getFirst("Authorization"));
                    String body =
                            new String(
                                    exchange.getRequestBody().readAllBytes(),
                                    StandardCharsets.UTF_8);
                    if (!body.isEmpty()) {
                        bodies.add(
                                request + " " + JsonMapper.shared().readTree(body).path("config"));
                        if (request.startsWith("PUT /connectors/")) {
                            stored.add(JsonMapper.shared().readTree(body));
                        }
                        respondToDefinition(exchange, body);
                        return;
                    }
                    boolean isKnown = !request.contains("other");
                    String known =
                            switch (request) {
                                case "GET /connector-plugins" -> PLUGINS;
                                case "GET /connector-plugins/Sink/config" -> DEFINITION;
                                case "GET /connectors/stored/config" -> CONFIG;
                                default -> CONNECTORS;
                            };
                    byte[] response =
                            (isKnown ? known : "{\"message\":\"Unknown connector other\"}")
                                    .getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(isKnown ? 200 : 404, response.length);
                    exchange.getResponseBody().write(response);
                    exchange.close();
                });
        worker.start();
        address = "127.0.0.1:" + worker.getAddress().getPort();
        gateway =
                MemoryGateway.start(
                        Map.of(
                                "taffrail.gateway.connect-url",
                                "http://a:b@" + address + "/,http://" + address + SILENT));
        client = HttpClient.newHttpClient();
    }

    private static void respondToDefinition(HttpExchange exchange, String body) throws IOException {
        boolean isValidation = exchange.getRequestURI().getPath().endsWith("/validate");
        boolean exists = !isValidation && body.contains("\"name\":\"orders\"");
        String errors = body.contains("topics") ? "[]" : "[\"Must be set\"]";
        byte[] response =
                (exists
                                ? "{\"message\":\"Connector orders already exists\"}"
                                : "{\"configs\":[{\"value\":{\"name\":\"topics\",\"errors\":"
                                        + errors
                                        + "}}]}")
                        .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(exists ? 409 : 200, response.length);
        exchange.getResponseBody().write(response);
        exchange.close();
    }

    @AfterAll
    static void stop() {
        client.close();
        gateway.close();
        worker.stop(0);
    }

    private static HttpResponse<String> send(String method, String path) throws Exception {
        var request =
                HttpRequest.newBuilder(gateway.uri(path))
                        .method(method, BodyPublishers.noBody())
                        .build();
        return client.send(request, BodyHandlers.ofString());
    }

    @Test
    void connectorsAndFailuresAreShownWithoutSettings() throws Exception {
        String response = send("GET", "/ui/v1/connectors").body();
        JsonNode clusters = JsonMapper.shared().readTree(response).path("clusters");

        assertThat(response)
                .contains("Login with (hidden) failed")
                .doesNotContain("s3cret", "connection.password", "a:b");
        JsonNode orders = clusters.path(0).path("connectors").path(0);
        assertThat(orders.path("plugin").asString()).isEqualTo("FileStreamSink");
        assertThat(orders.path("tasks").path(0).path("trace").asString())
                .isEqualTo("ConnectException: no folder");
        assertThat(clusters.path(1).path("problem").asString())
                .contains("no Kafka Connect worker is responding at http://" + address + SILENT);
        assertThat(requests).allMatch(each -> each.endsWith(" Basic YTpi"));
        assertThat(send("GET", "/ui/v1/session").body()).contains("\"hasConnect\":true");
    }

    @Test
    void aChangeGoesOnlyToTheConfiguredClusterWithThatIndex() throws Exception {
        String path = "/ui/v1/connectors/0?connector=or%2Fders&change=RESTART_FAILED";

        assertThat(send("POST", path).statusCode()).isEqualTo(204);
        assertThat(requests)
                .anyMatch(each ->
                        each.startsWith(
                                "POST /connectors/or%2Fders/restart?includeTasks=true&onlyFailed=true"));
        assertThat(send("POST", "/ui/v1/connectors/0?connector=other&change=PAUSE"))
                .satisfies(
                        rejected -> assertThat(rejected.statusCode()).isEqualTo(404),
                        rejected ->
                                assertThat(rejected.body()).contains("Unknown connector other"));
        assertThat(send("POST", "/ui/v1/connectors/2?connector=orders&change=PAUSE").body())
                .contains("Connect cluster 2 does not exist");
    }

    @Test
    void aConnectorIsCreatedOnlyIfItIsValidAndNew() throws Exception {
        String valid = "{\"connector.class\":\"Sink\",\"topics\":\"t\"}";

        assertThat(create("new", "{}").body()).contains("connector.class is required");
        assertThat(create("new", "{\"connector.class\":\"Sink\"}").body())
                .contains("\"status\":400", "topics: Must be set");
        assertThat(create("new", "{\"connector.class\":\"Snik\"}").body())
                .contains("Snik is not installed. Use one of: a.SinkConnector.");
        for (String name : List.of("b%2Fc%20d", "50%25", "..")) {
            assertThat(create(name, valid).body())
                    .contains("\"status\":400", "cannot manage a connector");
        }
        assertThat(bodies).noneMatch(each -> each.startsWith("POST"));
        assertThat(create("orders", valid).body()).contains("\"status\":409", "already exists");
        assertThat(create("new", valid).statusCode()).isEqualTo(204);
        assertThat(bodies)
                .last()
                .isEqualTo(
                        "POST /connectors {\"connector.class\":\"Sink\",\"name\":\"new\",\"topics\":\"t\"}");
    }

    @Test
    void secretsAreMaskedAndAMaskedValueIsKept() throws Exception {
        String path = "/ui/v1/connectors/0/config?connector=stored";
        String shown =
                JsonMapper.shared().readTree(send("GET", path).body()).get("config").toString();
        assertThat(shown)
                .contains("\"topics\":\"t\"", "\"connection.password\":\"(hidden)\"")
                .doesNotContain("s3cret", "declared");
        String edited = shown.replace("\"t\"", "\"u\"");

        assertThat(define("PUT", path + "&dry_run=true", edited).body())
                .contains("This changes topics,")
                .doesNotContain("s3cret", "declared");
        assertThat(define("PUT", path, edited.replace("db.user", "db.name")).body())
                .contains("\"status\":400", "db.name contains (hidden)");
        assertThat(define("PUT", path, "{\"connector.class\":\"Sink\"}").body())
                .contains("\"status\":400", "topics: Must be set");
        assertThat(define("PUT", path.replace("stored", "other"), edited).statusCode())
                .isEqualTo(404);
        assertThat(requests).noneMatch(each -> each.startsWith("PUT /connectors/stored"));

        assertThat(define("PUT", path, edited).statusCode()).isEqualTo(204);

        assertThat(stored)
                .containsExactly(JsonMapper.shared().readTree(CONFIG.replace("\"t\"", "\"u\"")));
    }

    private static HttpResponse<String> create(String name, String config) throws Exception {
        return define("POST", "/ui/v1/connectors?connector=" + name, config);
    }

    private static HttpResponse<String> define(String method, String path, String config)
            throws Exception {
        var request =
                HttpRequest.newBuilder(gateway.uri(path))
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString("{\"config\":" + config + "}"))
                        .build();
        return client.send(request, BodyHandlers.ofString());
    }

    /** The Compose file passes the variable on, whether it is set or not. */
    @Test
    void anEmptyValueIsNotAnAddress() {
        var source = new MapConfigurationPropertySource(Map.of("taffrail.gateway.connect-url", ""));

        assertThat(
                        new Binder(source)
                                .bindOrCreate("taffrail.gateway", GatewayProperties.class)
                                .connectUrl())
                .isEmpty();
    }
}
