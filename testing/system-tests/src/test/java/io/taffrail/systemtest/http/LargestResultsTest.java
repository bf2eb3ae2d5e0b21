package io.taffrail.systemtest.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.http.route.Route;
import io.taffrail.gateway.http.route.RouteTable;
import io.taffrail.systemtest.NodeProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends each route the requests with the largest results, several at once, to a node with the
 * default heap. {@code -Donly=REGEX} selects requests.
 */
@Tag("system")
class LargestResultsTest {

    private static final int AT_ONCE = 4;
    private static final int TOPICS = 10_000;

    /** A client abandons a response after this many bytes. */
    private static final int READ_BYTES_MAX = 40 << 20;

    private static final String JSON = "application/json";
    private static final String NDJSON = "application/x-ndjson";

    /** The name of a request with an Idempotency-Key. */
    private static final String KEYED = "keyed";

    private static final String CLUSTER = "/v3/clusters/local";

    /** Topics whose records are far larger as JSON. */
    private static final List<String> READ = List.of("escapes", "nulls", "sparse", "sparser");

    private static final List<String> WRITTEN = List.of("plain", "rows", "messages", "defaults");

    private static final Map<String, String> VARIABLES =
            Map.of(
                    "cluster",
                    "local",
                    "topic",
                    "wide",
                    "partition",
                    "0",
                    "offset",
                    "0",
                    "broker",
                    "1",
                    "id",
                    "1",
                    "version",
                    "1",
                    "subject",
                    "rows-value");

    /** Routes outside the OpenAPI document, which take no body and return a page of their own. */
    private static final Pattern WITHOUT_INPUT =
            Pattern.compile(
                    "\\* .*|GET /(ui(/.*)?|actuator.*|openapi.*|swagger.*|ws|metrics|controller/.*)?");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> failures = new ArrayList<>();
    private final AtomicLong keys = new AtomicLong();
    private NodeProcess node;

    private record Request(
            String method, String path, String mediaType, String name, Supplier<String> body) {

        static Request get(String path, String accept) {
            return new Request("GET", path, accept, "", () -> "");
        }

        @Override
        public String toString() {
            return String.join(" ", method, path, mediaType, name);
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        node = new NodeProcess(directory);
        node.start();
        String names =
                IntStream.range(0, 30)
                        .mapToObj("\"column%d\""::formatted)
                        .collect(Collectors.joining(","));
        register(
                "rows",
                "JSON",
                "{\"anyOf\":[{\"items\":{\"required\":[" + names + "]}},{\"type\":\"string\"}]}");
        register(
                "defaults",
                "AVRO",
                "{\"type\":\"array\",\"items\":{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"a\",\"type\":\"string\",\"default\":\"%s\"}]}}"
                        .formatted("a".repeat(10_000)));
        String fields =
                IntStream.range(1, 13)
                        .mapToObj(n -> "double measurement_%d = %d;".formatted(n, n))
                        .collect(Collectors.joining());
        String sparse =
                "syntax = \"proto3\"; message A { repeated B b = 1; repeated int32 n = 2; } message B {"
                        + fields
                        + "}";
        register("messages", "PROTOBUF", sparse);
        int nulls = register("nulls", "AVRO", "{\"type\":\"array\",\"items\":\"null\"}");
        // Two million items.
        fill("nulls", 200, withId(nulls, new byte[] {-128, -110, -12, 1, 0}));
        fill(
                "sparse",
                20,
                withId(
                        register("sparse", "PROTOBUF", sparse),
                        ("\0" + "\n\0".repeat(55_000)).getBytes(UTF_8)));
        fill(
                "sparser",
                4,
                withId(
                        register("sparser", "PROTOBUF", sparse),
                        ("\0" + "\n\0".repeat(300_000)).getBytes(UTF_8)));
        fill("escapes", 20, "\1".repeat(1_000_000).getBytes(UTF_8));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    @Tag("swarm")
    @Tag("load")
    void recordsThatGrowInAConversionLeaveTheNodeUp() throws Exception {
        List<Request> requests = new ArrayList<>(writes("/topics/%s/records", JSON, "%s"));
        for (String topic : READ) {
            requests.add(
                    Request.get("/topics/" + topic + "/records?from=earliest&limit=10000", JSON));
            requests.add(
                    Request.get("/topics/" + topic + "/records?from=earliest&limit=4", NDJSON));
        }
        // Each line grows to 10 kB, or has an error of its own.
        for (String name : List.of("", KEYED)) {
            for (String query : List.of("", "?value_schema_id=2")) {
                requests.add(
                        new Request(
                                "POST",
                                "/topics/defaults/records" + query,
                                NDJSON,
                                name,
                                () -> "[{}]\n".repeat(1_700)));
            }
        }
        requests.add(
                new Request(
                        "POST",
                        "/topics/defaults/records",
                        NDJSON,
                        "errors",
                        () -> LargestBodies.expand("«[{\"a\":§}]\n»", 200_000)));
        requests.add(
                new Request(
                        "POST",
                        "/subjects/s/versions",
                        JSON,
                        "",
                        () -> LargestBodies.expand("{\"a\":[«{}»]}", Integer.MAX_VALUE)));
        sendAll(requests);
    }

    @Test
    void stalledRequestsLeaveRoomForHealthChecksAndWrites() throws Exception {
        URI base = URI.create(node.httpUrl());
        String host = " HTTP/1.1\r\nHost: localhost\r\n";
        for (String start :
                List.of(
                        "GET /topics" + host,
                        "GET /topics/plain/records?from=latest&wait=60" + host + "\r\n")) {
            List<Socket> stalled = new ArrayList<>();
            try {
                for (int i = start.contains("wait") ? 900 : 2_500; i > 0; i--) {
                    stalled.add(new Socket(base.getHost(), base.getPort()));
                    stalled.getLast().getOutputStream().write(start.getBytes(UTF_8));
                }
                var ready = HttpRequest.newBuilder(base.resolve("/ready"));
                var write =
                        HttpRequest.newBuilder(base.resolve("/topics/beside-stalled/records"))
                                .POST(HttpRequest.BodyPublishers.ofString("1"));
                for (var request : List.of(ready, write)) {
                    var response =
                            http.send(
                                    request.timeout(Duration.ofSeconds(20)).build(),
                                    HttpResponse.BodyHandlers.ofString());
                    assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
                }
            } finally {
                for (Socket each : stalled) {
                    each.close();
                }
            }
        }
    }

    @Test
    @Tag("swarm")
    @Tag("load")
    void manyOpenStreamsAndLongSocketMessagesLeaveTheNodeUp() throws Exception {
        URI base = URI.create(node.httpUrl());
        List<Socket> streams = new ArrayList<>();
        Set<String> statuses = new TreeSet<>();
        for (int i = 0; i < 700; i++) {
            streams.add(new Socket(base.getHost(), base.getPort()));
            streams.getLast()
                    .getOutputStream()
                    .write(
                            ("POST /topics/plain/records?results=stream HTTP/1.1\r\nHost: localhost\r\nContent-Type: "
                                            + NDJSON
                                            + "\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n1\n\r\n")
                                    .getBytes(UTF_8));
            statuses.add(new String(streams.getLast().getInputStream().readNBytes(12), UTF_8));
        }
        for (Socket stream : streams) {
            stream.close();
        }
        assertThat(statuses).containsExactly("HTTP/1.1 200", "HTTP/1.1 503");

        String value = "x".repeat(500_000);
        String transaction =
                "{\"type\":\"transaction\",\"id\":\"1\",\"records\":[{\"topic\":\"plain\",\"value\":\""
                        + value
                        + "\"}]}";
        var responses = new LinkedBlockingQueue<String>();
        WebSocket socket =
                http.newWebSocketBuilder()
                        .buildAsync(
                                URI.create("ws://" + base.getAuthority() + "/ws"),
                                new WebSocket.Listener() {
                                    private final StringBuilder message = new StringBuilder();

                                    @Override
                                    public CompletionStage<?> onText(
                                            WebSocket from, CharSequence part, boolean isLast) {
                                        message.append(part);
                                        if (isLast) {
                                            responses.add(message.toString());
                                            message.setLength(0);
                                        }
                                        return WebSocket.Listener.super.onText(from, part, isLast);
                                    }
                                })
                        .get();
        for (int i = 0; i < 600; i++) {
            socket.sendText(transaction, true).get();
        }
        for (int i = 0; i < 600; i++) {
            assertThat(responses.poll(2, TimeUnit.MINUTES)).contains("\"committed\"");
        }
    }

    @Test
    @Tag("swarm")
    @Tag("routes")
    @Tag("alone")
    void noFormatEndsTheNode() throws Exception {
        sendAll(formats());
    }

    @Test
    @Tag("swarm")
    @Tag("routes")
    @Tag("alone")
    void noRouteCrashesTheNode() throws Exception {
        String topics =
                LargestBodies.expand(
                        "{\"topics\":[«{\"name\":\"t§\"}»,{\"name\":\"wide\",\"partitions\":10000}]}",
                        2 * TOPICS);
        require("PUT", CLUSTER + "/topic-definitions", JSON, topics.getBytes(UTF_8));
        JsonNode api =
                JsonMapper.shared().readTree(require("GET", "/openapi.json", JSON, new byte[0]));
        List<Request> requests = new ArrayList<>();
        for (Route route : RouteTable.all()) {
            JsonNode operation =
                    api.path("paths")
                            .path(route.pattern())
                            .path(route.method().toLowerCase(Locale.ROOT));
            if (operation.isMissingNode()) {
                assertThat(route.toString()).as("a route without an input").matches(WITHOUT_INPUT);
            }
            if (!route.method().equals("*") && !route.pattern().contains("*")) {
                requests.addAll(requests(route, operation, new LargestBodies(api)));
            }
        }
        sendAll(requests);
    }

    /** The formats that the OpenAPI document does not describe field by field. */
    private static List<Request> formats() {
        List<Request> requests = new ArrayList<>();
        requests.addAll(
                writes(
                        "/topics/%s",
                        "application/vnd.kafka.json.v2+json", "{\"records\":[{\"value\":%s}]}"));
        requests.addAll(writes(CLUSTER + "/topics/%s/records", JSON, "{\"value\":{\"data\":%s}}"));
        requests.addAll(writes("/topics/%s/table/k", JSON, "%s"));
        Map.of(
                        "?mode=record " + NDJSON,
                        "«{\"value\":[{}],\"headers\":{\"a\":\"\"}}\n»",
                        "?mode=record " + JSON,
                        "{\"value\":1,\"header_list\":[«[\"\",\"\"]»]}",
                        "? " + NDJSON,
                        "«[{\"a\":§}]\n»",
                        "?mode=csv text/csv",
                        "a" + "b".repeat(5_000) + "\n" + "1\n".repeat(20_000),
                        "?mode=csv&pad_rows=true text/csv",
                        "«c§»\n1\n",
                        "? application/cloudevents-batch+json",
                        "[«{\"specversion\":\"1.0\",\"id\":\"§\",\"source\":\"s\",\"type\":\"t\"}»]",
                        "? application/cloudevents+json",
                        "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"s\",\"type\":\"t\",«\"a§\":1»}")
                .forEach((form, template) -> {
                    String[] parts = form.split(" ");
                    for (String topic : List.of("plain", "defaults")) {
                        requests.add(
                                new Request(
                                        "POST",
                                        "/topics/" + topic + "/records" + parts[0],
                                        parts[1],
                                        "",
                                        () -> LargestBodies.expand(template, Integer.MAX_VALUE)));
                    }
                });
        return requests;
    }

    /** Values at the limit of a body, and values that are still converted. */
    private static List<Request> writes(String path, String mediaType, String envelope) {
        List<Request> requests = new ArrayList<>();
        for (String topic : WRITTEN) {
            for (int values : List.of(Integer.MAX_VALUE, 200_000)) {
                String value = topic.equals("messages") ? "{\"b\":[«{}»]}" : "[«{}»]";
                requests.add(
                        new Request(
                                path.contains("/table/") ? "PUT" : "POST",
                                path.formatted(topic),
                                mediaType,
                                values + " values",
                                () -> LargestBodies.expand(envelope.formatted(value), values)));
            }
        }
        return requests;
    }

    private static List<Request> requests(Route route, JsonNode operation, LargestBodies bodies) {
        String query = route.is(Route.Trait.DESTRUCTIVE) ? "?dry_run=true" : "?";
        List<Request> requests = new ArrayList<>();
        if (route.method().equals("GET") || route.pattern().endsWith("/receive")) {
            boolean readsRecords =
                    route.parameters().contains("value_format")
                            || route.pattern()
                                    .matches("/ui/.*/(keys|schema-suggestion|volume|count)");
            query +=
                    route.parameters().contains("from")
                                    && readsRecords
                                    && !route.pattern().endsWith("/volume")
                            ? "from=earliest&"
                            : "";
            query +=
                    route.parameters().contains("limit")
                            ? "limit="
                                    + (route.pattern().endsWith("/sse")
                                            ? 4
                                            : route.pattern().startsWith("/topics/")
                                                            && !route.pattern().contains("/queues/")
                                                    ? 10_000
                                                    : 1_000)
                            : "";
            for (String topic : readsRecords ? READ : List.of("wide")) {
                String path = path(route, topic) + query;
                requests.add(new Request(route.method(), path, JSON, "", () -> ""));
                if (route.parameters().contains("search") && route.parameters().contains("order")) {
                    requests.add(Request.get(path + "&order=time", JSON));
                    requests.add(Request.get(path + "&search=null", JSON));
                    requests.add(Request.get(path + "&format=cloudevents", JSON));
                    requests.add(Request.get(path + "&to=latest", NDJSON));
                }
            }
            return requests;
        }
        String path = path(route, "wide") + query;
        requests.add(new Request(route.method(), path, JSON, "", () -> "{}"));
        boolean isOfRecords = route.headers().contains("Idempotency-Key");
        for (var content : operation.path("requestBody").path("content").properties()) {
            String mediaType = content.getKey().equals("*/*") ? JSON : content.getKey();
            if (mediaType.endsWith("json") && requests.size() == 1) {
                bodies.of(content.getValue().path("schema"))
                        .forEach((name, template) ->
                                requests.add(
                                        new Request(
                                                route.method(),
                                                path,
                                                mediaType,
                                                name,
                                                () ->
                                                        LargestBodies.expand(
                                                                template,
                                                                isOfRecords
                                                                        ? Integer.MAX_VALUE
                                                                        : LargestBodies
                                                                                .CONTROL_VALUES))));
            }
        }
        return requests;
    }

    private static String path(Route route, String topic) {
        return Pattern.compile("\\{(\\w+)}")
                .matcher(route.pattern().replace("{topic}", topic))
                .replaceAll(variable -> VARIABLES.getOrDefault(variable.group(1), "x"));
    }

    private void sendAll(List<Request> requests) throws Exception {
        var only = Pattern.compile(System.getProperty("only", ""));
        for (Request request : requests) {
            if (!only.matcher(request.toString()).find()) {
                continue;
            }
            byte[] body = request.body().get().getBytes(UTF_8);
            long startNs = System.nanoTime();
            Set<String> statuses = new TreeSet<>();
            try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
                Callable<String> client = () -> status(request, body);
                for (Future<String> each :
                        clients.invokeAll(Collections.nCopies(AT_ONCE, client))) {
                    statuses.add(each.get());
                }
            }
            System.out.printf(
                    "%s %d ms %s%n", statuses, (System.nanoTime() - startNs) / 1_000_000, request);
            boolean isUp = status(Request.get("/healthz", JSON), new byte[0]).matches("\\d+");
            if (!isUp || statuses.contains("500")) {
                failures.add(request + (isUp ? " failed with 500" : " ended the node"));
                System.out.println("FAILED " + failures.getLast());
            }
            if (!isUp) {
                node.kill();
                node.start();
            }
        }
        assertThat(failures).isEmpty();
    }

    private String status(Request request, byte[] body) throws InterruptedException {
        try {
            HttpRequest.Builder builder =
                    build(request.method(), request.path(), request.mediaType(), body);
            if (request.name().equals(KEYED)) {
                builder.header("Idempotency-Key", Long.toString(keys.incrementAndGet()));
            }
            HttpResponse<InputStream> response =
                    http.send(builder.build(), BodyHandlers.ofInputStream());
            try (InputStream in = response.body()) {
                if (response.statusCode() >= 500) {
                    String error = new String(in.readNBytes(400), UTF_8);
                    System.out.println(error);
                    // The v3 API reports an unavailable node with status 500.
                    return error.contains("50003")
                            ? "503"
                            : Integer.toString(response.statusCode());
                }
                byte[] part = new byte[64 * 1024];
                long left = READ_BYTES_MAX;
                for (int length = 0; length >= 0 && left > 0; length = in.read(part)) {
                    left -= length;
                }
            }
            return Integer.toString(response.statusCode());
        } catch (IOException e) {
            return e.getClass().getSimpleName();
        }
    }

    private HttpRequest.Builder build(String method, String path, String mediaType, byte[] body) {
        return HttpRequest.newBuilder(URI.create(node.httpUrl() + path))
                .timeout(Duration.ofMinutes(2))
                .header(
                        method.equals("GET") ? "Accept" : "Content-Type",
                        method.equals("GET") && mediaType.equals(JSON) ? "*/*" : mediaType)
                .method(
                        method,
                        body.length == 0
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofByteArray(body));
    }

    private String require(String method, String path, String mediaType, byte[] body)
            throws Exception {
        HttpResponse<String> response =
                http.send(build(method, path, mediaType, body).build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return response.body();
    }

    private int register(String topic, String type, String schema) throws Exception {
        byte[] body =
                JsonMapper.shared().writeValueAsBytes(Map.of("schema", schema, "schemaType", type));
        return JsonMapper.shared()
                .readTree(require("POST", "/subjects/" + topic + "-value/versions", JSON, body))
                .get("id")
                .asInt();
    }

    private static byte[] withId(int id, byte[] record) {
        return ByteBuffer.allocate(5 + record.length).put((byte) 0).putInt(id).put(record).array();
    }

    private void fill(String topic, int count, byte[] value) throws Exception {
        String settings =
                "{\"topic_name\":\"%s\",\"configs\":[{\"name\":\"cleanup.policy\",\"value\":\"compact\"}]}";
        require("POST", CLUSTER + "/topics", JSON, settings.formatted(topic).getBytes(UTF_8));
        for (int i = 0; i < count; i++) {
            require(
                    "POST",
                    "/topics/" + topic + "/records?key=" + (i == 0 ? "x" : i),
                    "application/octet-stream",
                    value);
        }
    }
}
