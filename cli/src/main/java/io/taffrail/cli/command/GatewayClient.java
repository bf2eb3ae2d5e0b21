package io.taffrail.cli.command;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends requests to a gateway. {@link TargetCluster} determines its URL. */
public final class GatewayClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** The registry waits for its log for up to 15 seconds. */
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

    /** The error code for an unknown path. The registry's own error codes have more digits. */
    private static final int PATH_UNKNOWN = 404;

    /** For a file with thousands of changes. */
    private static final Duration FILE_TIMEOUT = Duration.ofMinutes(5);

    private final Supplier<String> url;

    GatewayClient(Supplier<String> url) {
        this.url = url;
    }

    public static GatewayClient at(String url) {
        return new GatewayClient(() -> url);
    }

    public String url() {
        String known = url.get();
        return known.endsWith("/") ? known.substring(0, known.length() - 1) : known;
    }

    /**
     * @param path from the root, such as {@code /ui/v1/overview}
     * @throws CommandFailure if the gateway is unreachable or rejects the request
     */
    public JsonNode get(String path) throws InterruptedException {
        return send(request(path).GET().build());
    }

    /**
     * @return empty if the resource does not exist
     * @throws CommandFailure for any other failure
     */
    public Optional<JsonNode> find(String path) {
        try {
            return lookUp("GET", path, null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("Interrupted while waiting for " + url() + ".");
        }
    }

    /** Whether a GET succeeds. Another result does not prove that the resource is missing. */
    public boolean isReadable(String path) throws InterruptedException {
        return exchange(request(path).GET().build()).statusCode() == 200;
    }

    /**
     * Requests a stream of server-sent events.
     *
     * @throws CommandFailure if the gateway is unreachable or rejects the request
     */
    public EventLines events(String path) throws InterruptedException {
        return events(request(path).GET());
    }

    /** The same for the response to a POST. */
    EventLines events(String path, Object body) throws InterruptedException {
        byte[] json = JsonMapper.shared().writeValueAsBytes(body);
        return events(HttpRequest.newBuilder(withBody("POST", path, json), (_, _) -> true));
    }

    private EventLines events(HttpRequest.Builder builder) throws InterruptedException {
        HttpRequest request = builder.setHeader("Accept", "text/event-stream").build();
        HttpResponse<Stream<String>> response;
        try {
            // The client stays open while its response is read.
            response =
                    client().version(HttpClient.Version.HTTP_1_1)
                            .build()
                            .send(request, BodyHandlers.ofLines());
        } catch (IOException e) {
            throw unreachable();
        }
        if (response.statusCode() >= 300) {
            try (Stream<String> lines = response.body()) {
                throw rejection(
                        request, response.statusCode(), lines.collect(Collectors.joining()));
            }
        }
        return new EventLines(response.body());
    }

    /**
     * @param body sent as JSON, or null for none
     * @throws CommandFailure if the gateway is unreachable or rejects the request
     */
    public JsonNode send(String method, String path, @Nullable Object body)
            throws InterruptedException {
        return send(withBody(method, path, body));
    }

    /** Sends a request, and returns empty if the schema registry does not have the resource. */
    public Optional<JsonNode> lookUp(String method, String path, @Nullable Object body)
            throws InterruptedException {
        HttpRequest request = withBody(method, path, body);
        HttpResponse<String> response = exchange(request);
        boolean isUnknown =
                response.statusCode() == 404
                        && read(request, 404, response.body()).path("error_code").asInt(0)
                                > PATH_UNKNOWN;
        return isUnknown ? Optional.empty() : Optional.of(bodyOf(request, response));
    }

    /** Posts record objects, one per line, and returns the result or the error of each. */
    public JsonNode produce(String topic, String lines) throws InterruptedException {
        HttpRequest request =
                request("/topics/" + encoded(topic) + "/records?mode=record")
                        .setHeader("Content-Type", "application/x-ndjson")
                        .timeout(FILE_TIMEOUT)
                        .POST(BodyPublishers.ofString(lines))
                        .build();
        HttpResponse<String> response = exchange(request);
        JsonNode results = read(request, response.statusCode(), response.body()).path("results");
        if (!results.isArray()) {
            throw rejection(request, response.statusCode(), response.body());
        }
        return results;
    }

    /**
     * @param reason why the request was rejected; null if it has succeeded
     */
    public record Response(int status, JsonNode body, @Nullable String reason) {}

    /** For {@link #call}. It keeps its connection open until it is closed. */
    public static HttpClient newClient() {
        return client().version(HttpClient.Version.HTTP_1_1).build();
    }

    /**
     * For a command that sends many requests, and handles their rejections itself.
     *
     * @throws CommandFailure if the gateway is unreachable
     */
    public Response call(HttpClient client, String method, String path, @Nullable Object body)
            throws InterruptedException {
        HttpRequest request = withBody(method, path, body);
        HttpResponse<String> response = exchange(client, request);
        int status = response.statusCode();
        String reason =
                status < 300 ? null : rejection(request, status, response.body()).getMessage();
        return new Response(
                status, read(request, status, status / 100 == 3 ? "" : response.body()), reason);
    }

    private HttpRequest withBody(String method, String path, @Nullable Object body) {
        return request(path)
                .setHeader("Content-Type", "application/json")
                .timeout(body instanceof byte[] ? FILE_TIMEOUT : WRITE_TIMEOUT)
                .method(
                        method,
                        body == null
                                ? BodyPublishers.noBody()
                                : body instanceof byte[] file
                                        ? BodyPublishers.ofByteArray(file)
                                        : BodyPublishers.ofString(
                                                JsonMapper.shared().writeValueAsString(body)))
                .build();
    }

    /** Encodes a path segment or a query value. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /**
     * Sends a destructive request, as a dry run or with a plan id if the options say so.
     *
     * @param path below the cluster's path, unless it starts with a slash
     * @param body sent unchanged if it is a byte array, otherwise as JSON
     */
    public JsonNode send(DryRunOptions planned, String method, String path, @Nullable Object body)
            throws InterruptedException {
        String query = planned.query();
        if (query.isEmpty() && !planned.isInteractive()) {
            return send(method, path.startsWith("/") ? path : clusterPath() + "/" + path, body);
        }
        String prefix =
                (path.startsWith("/") ? path : "/v3/clusters/local/" + path)
                        + (path.contains("?") ? "&" : "?");
        if (planned.isInteractive()) {
            JsonNode plan = send(method, prefix + "dry_run=true", body);
            planned.ask(
                    plan.path("effects")
                            .valueStream()
                            .map(each -> each.path("text").asString(""))
                            .toList());
            query = "plan_id=" + encoded(plan.path("plan_id").asString(""));
        }
        JsonNode response = send(method, prefix + query, body);
        planned.show(response.path("plan_id").asString(""));
        return response;
    }

    /** The gateway's TLS certificate, after it was verified; empty for plain HTTP. */
    public Optional<Certificate> certificate() throws InterruptedException {
        SSLSession session =
                exchange(request("/v3/clusters").GET().build()).sslSession().orElse(null);
        try {
            return session == null
                    ? Optional.empty()
                    : Optional.of(session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            throw unreachable();
        }
    }

    public String clusterId() {
        return find("/v3/clusters")
                .map(list -> list.path("data").path(0).path("cluster_id").asString(""))
                .filter(id -> !id.isEmpty())
                .orElseThrow(() ->
                        new CommandFailure(
                                url()
                                        + " is not a Taffrail gateway. Specify one with --http or TAFFRAIL_HTTP."));
    }

    /** The path of this cluster's resources in the v3 API. */
    public String clusterPath() {
        return "/v3/clusters/" + clusterId();
    }

    private static HttpClient.Builder client() {
        HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT);
        CommandConfig.current().configureTls(client);
        return client;
    }

    private HttpRequest.Builder request(String path) {
        String base = url();
        try {
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(URI.create(base + path))
                            .header("Accept", "application/json")
                            .timeout(TIMEOUT);
            CommandConfig.current()
                    .authorization()
                    .ifPresent(user -> request.header("Authorization", user));
            return request;
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(
                    "--http " + base + " is not a valid URL. Use http://HOST:PORT.");
        }
    }

    private JsonNode send(HttpRequest request) throws InterruptedException {
        return bodyOf(request, exchange(request));
    }

    private HttpResponse<String> exchange(HttpRequest request) throws InterruptedException {
        try (HttpClient client = client().build()) {
            return exchange(client, request);
        }
    }

    private HttpResponse<String> exchange(HttpClient client, HttpRequest request)
            throws InterruptedException {
        try {
            return client.send(request, BodyHandlers.ofString());
        } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException e) {
            throw unreachable();
        } catch (IOException e) {
            throw request.method().equals("GET")
                    ? unreachable()
                    : new CommandFailure(
                            "The gateway at "
                                    + url()
                                    + " did not respond, and may have applied the request. Check the result before you retry.");
        }
    }

    private static JsonNode bodyOf(HttpRequest request, HttpResponse<String> response) {
        if (response.statusCode() >= 300) {
            throw rejection(request, response.statusCode(), response.body());
        }
        return read(request, response.statusCode(), response.body());
    }

    private CommandFailure unreachable() {
        return new CommandFailure(
                "Cannot connect to a gateway at "
                        + url()
                        + ". Start one, or specify its URL with --http or TAFFRAIL_HTTP.");
    }

    private static CommandFailure rejection(HttpRequest request, int status, String text) {
        if (status < 400) {
            return new CommandFailure(
                    "%s returned a redirect (status %d). Specify the gateway's own URL with --http or TAFFRAIL_HTTP."
                            .formatted(request.uri(), status));
        }
        JsonNode body = read(request, status, text);
        // The v3 API uses a different field for the message.
        String reason = body.path("detail").asString(body.path("message").asString(""));
        return new CommandFailure(
                reason.isEmpty() ? request.uri() + " returned status " + status + "." : reason);
    }

    private static JsonNode read(HttpRequest request, int status, String body) {
        if (body.isEmpty()) {
            return JsonMapper.shared().createObjectNode();
        }
        try {
            return JsonMapper.shared().readTree(body);
        } catch (JacksonException e) {
            throw new CommandFailure(
                    request.uri()
                            + " returned status "
                            + status
                            + " without a JSON body, so it is not a Taffrail gateway. Specify"
                            + " one with --http or TAFFRAIL_HTTP.");
        }
    }
}
