package io.taffrail.cli.connector;

import io.taffrail.certificate.FailureCauses;
import io.taffrail.cli.command.CommandConfig;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.TargetCluster;
import java.io.Console;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The client for a Kafka Connect worker's REST API, mixed into every command that uses one. */
public final class ConnectClient {

    private static final String DEFAULT_URL = "http://localhost:8083";
    private static final String USER_VARIABLE = "TAFFRAIL_CONNECT_USER";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** A worker waits up to 90 seconds for the other workers before it rejects a request. */
    private static final Duration TIMEOUT = Duration.ofSeconds(100);

    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    /** The status that workers return while they rebalance their connectors. */
    private static final int CONFLICT = 409;

    private static final int SERVER_ERROR = 500;

    private static final int ATTEMPTS_MAX = 40;
    private static final long RETRY_MS = 500;

    @Option(
            names = "--connect",
            paramLabel = "URL",
            description =
                    "The URL of a Kafka Connect worker (default: $TAFFRAIL_CONNECT, the profile, or"
                            + " "
                            + DEFAULT_URL
                            + " if it belongs to the same cluster).")
    private @Nullable String url;

    @Option(
            names = "--connect-user",
            paramLabel = "NAME[:PASSWORD]",
            description =
                    "Credentials for a worker that requires authentication (default: $TAFFRAIL_CONNECT_USER, or the cluster's user if the worker is local or uses HTTPS). Prompts for the password if it is omitted.")
    private @Nullable String user;

    /** The user of the cluster, once the worker has requested it. */
    private @Nullable String clusterAuthorization;

    private @Nullable String specifiedUrl() {
        String specified = url == null ? CommandConfig.current().variable("TAFFRAIL_CONNECT") : url;
        return specified == null || specified.isBlank() ? null : specified;
    }

    /** Whether an option, a variable or the profile names a worker. */
    public boolean isSpecified() {
        return specifiedUrl() != null;
    }

    String url() {
        return Objects.requireNonNullElse(specifiedUrl(), DEFAULT_URL).replaceFirst("/$", "");
    }

    /**
     * Uses the default worker only if it belongs to the cluster that the user has specified, if
     * any.
     */
    private void resolveUrl() throws InterruptedException {
        if (specifiedUrl() != null) {
            return;
        }
        url = DEFAULT_URL;
        var cluster = new TargetCluster();
        if (cluster.isNamed()
                && !get("/").path("kafka_cluster_id").asString("").equals(cluster.id())) {
            throw new CommandFailure(
                    "The Kafka Connect worker at "
                            + DEFAULT_URL
                            + " does not belong to the cluster at "
                            + cluster.brokers()
                            + ". Specify a worker with --connect or TAFFRAIL_CONNECT.");
        }
    }

    /**
     * @param path from the root, such as {@code /connectors}
     * @throws CommandFailure if the worker is unreachable or rejects the request
     */
    JsonNode get(String path) throws InterruptedException {
        return send("GET", path, null);
    }

    /** The response body, or empty if the resource does not exist or the worker has disabled it. */
    Optional<JsonNode> find(String path) throws InterruptedException {
        HttpRequest request = request("GET", path, null);
        HttpResponse<String> response = sendWithRetries(request);
        boolean isMissing =
                response.statusCode() == NOT_FOUND
                        || (response.statusCode() == FORBIDDEN
                                && body(response).path("error_code").asInt(FORBIDDEN) == FORBIDDEN);
        return isMissing ? Optional.empty() : Optional.of(successBody(response));
    }

    /**
     * @param body sent as JSON, or null for none
     * @throws CommandFailure if the worker is unreachable or rejects the request
     */
    JsonNode send(String method, String path, @Nullable Object body) throws InterruptedException {
        return successBody(sendWithRetries(request(method, path, body)));
    }

    private HttpRequest request(String method, String path, @Nullable Object body)
            throws InterruptedException {
        resolveUrl();
        HttpRequest.Builder request;
        try {
            request = HttpRequest.newBuilder(URI.create(url() + path));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(
                    "--connect " + url() + " is not a valid URL. Use http://HOST:PORT.");
        }
        authorization().ifPresent(known -> request.header("Authorization", known));
        return request.header("Accept", "application/json")
                .header("Content-Type", "application/json")
                .timeout(TIMEOUT)
                .method(
                        method,
                        body == null
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofString(
                                        JsonMapper.shared().writeValueAsString(body)))
                .build();
    }

    private Optional<String> authorization() {
        if (user == null) {
            user = System.getenv(USER_VARIABLE);
        }
        if (user == null || user.isBlank()) {
            return Optional.ofNullable(clusterAuthorization);
        }
        if (!user.contains(":")) {
            user = user + ":" + password(user);
        }
        byte[] both = user.getBytes(StandardCharsets.UTF_8);
        return Optional.of("Basic " + Base64.getEncoder().encodeToString(both));
    }

    private static String password(String name) {
        Console console = System.console();
        char[] typed =
                console != null && console.isTerminal()
                        ? console.readPassword("Kafka Connect password for %s: ", name)
                        : null;
        if (typed == null) {
            throw new CommandFailure(
                    "No password for " + name + ". Set " + USER_VARIABLE + "=NAME:PASSWORD.");
        }
        return new String(typed);
    }

    private HttpResponse<String> sendWithRetries(HttpRequest first) throws InterruptedException {
        // The latch is never counted down: each wait ends with its timeout or an interrupt.
        var ended = new CountDownLatch(1);
        HttpRequest request = first;
        HttpResponse<String> response = exchange(request);
        String ofCluster = CommandConfig.current().authorization().orElse(null);
        if (ofCluster != null && mayGetClusterUser(request, response)) {
            clusterAuthorization = ofCluster;
            request =
                    HttpRequest.newBuilder(first, (_, _) -> true)
                            .header("Authorization", ofCluster)
                            .build();
            response = exchange(request);
        }
        for (int tries = 1; isRebalancing(response) && tries < ATTEMPTS_MAX; tries++) {
            if (!ended.await(RETRY_MS, TimeUnit.MILLISECONDS)) {
                response = exchange(request);
            }
        }
        return response;
    }

    /** The cluster's password crosses a network in clear text only if the user names it. */
    private static boolean mayGetClusterUser(HttpRequest request, HttpResponse<String> response) {
        return response.statusCode() == UNAUTHORIZED
                && request.headers().firstValue("Authorization").isEmpty()
                && response.headers()
                        .firstValue("WWW-Authenticate")
                        .orElse("")
                        .contains("realm=\"taffrail\"")
                && (request.uri().getScheme().equals("https")
                        || request.uri().getHost().matches("localhost|127(\\.\\d+){3}|\\[::1]"));
    }

    private static boolean isRebalancing(HttpResponse<String> response) {
        return response.statusCode() == CONFLICT
                ? !response.body().contains("already exists")
                : response.statusCode() == SERVER_ERROR
                        && response.body().contains("a rebalance is expected");
    }

    private HttpResponse<String> exchange(HttpRequest request) throws InterruptedException {
        HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT);
        CommandConfig.current().configureTls(client);
        try (HttpClient open = client.build()) {
            return open.send(request, BodyHandlers.ofString());
        } catch (SSLException e) {
            throw new CommandFailure(
                    "The TLS handshake with "
                            + url()
                            + " failed: "
                            + FailureCauses.describe(e)
                            + ".");
        } catch (IOException e) {
            boolean isSlow =
                    e instanceof HttpTimeoutException
                            && !(e instanceof HttpConnectTimeoutException);
            throw new CommandFailure(
                    isSlow
                            ? "The request to the Kafka Connect worker at "
                                    + url()
                                    + " timed out. Check the worker's log."
                            : "Cannot connect to a Kafka Connect worker at "
                                    + url()
                                    + ". Start one with `taffrail connect`, or specify its URL with --connect or TAFFRAIL_CONNECT.");
        }
    }

    private JsonNode successBody(HttpResponse<String> response) {
        int status = response.statusCode();
        if (status == UNAUTHORIZED) {
            throw new CommandFailure(
                    url()
                            + (authorization().isEmpty()
                                    ? " requires authentication"
                                    : " rejected the user name or password")
                            + ". Specify credentials with --connect-user or "
                            + USER_VARIABLE
                            + ".");
        }
        JsonNode body = body(response);
        if (status < 300) {
            return body;
        }
        String reason = body.path("message").asString("");
        if (isRebalancing(response)) {
            throw new CommandFailure(
                    "The workers at "
                            + url()
                            + " are still rebalancing. Retry later."
                            + (reason.isEmpty() ? "" : " The worker reports: " + reason));
        }
        throw new CommandFailure(
                reason.isEmpty() ? url() + " returned status " + status + "." : reason);
    }

    private JsonNode body(HttpResponse<String> response) {
        if (response.body().isBlank()) {
            return JsonMapper.shared().createObjectNode();
        }
        try {
            return JsonMapper.shared().readTree(response.body());
        } catch (JacksonException e) {
            throw new CommandFailure(
                    url()
                            + " returned status "
                            + response.statusCode()
                            + " without a JSON body, so it is not a Kafka Connect worker."
                            + " Specify one with --connect or TAFFRAIL_CONNECT.");
        }
    }
}
