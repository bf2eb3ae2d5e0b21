package io.taffrail.gateway.dashboard.connect;

import io.taffrail.certificate.FailureCauses;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import io.taffrail.protocol.security.ConnectionFailures;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Kafka Connect clusters that this gateway is configured to show. Requests go only to the
 * configured addresses, because a browser selects a cluster by its index.
 */
public final class ConnectClusters implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final int TIMEOUT_S = 15;
    private static final long RESPONSE_BYTES_MAX = 16L << 20;

    private final Supplier<List<ConnectAddress>> addresses;
    private final Supplier<@Nullable String> ownAuthorization;
    private @Nullable HttpClient client;
    private final ConnectionFailures failures =
            new ConnectionFailures(LoggerFactory.getLogger(ConnectClusters.class));

    /**
     * @param ownAuthorization the gateway's credentials, for an address that has none
     */
    public ConnectClusters(
            Supplier<List<ConnectAddress>> addresses, Supplier<@Nullable String> ownAuthorization) {
        this.ownAuthorization = ownAuthorization;
        this.addresses = addresses;
    }

    public static ConnectClusters at(
            List<String> urls, Supplier<@Nullable String> ownAuthorization) {
        List<ConnectAddress> fixed = urls.stream().map(ConnectAddress::parse).toList();
        return new ConnectClusters(() -> fixed, ownAuthorization);
    }

    public boolean isEmpty() {
        return addresses.get().isEmpty();
    }

    /**
     * @param id its zero-based index
     * @param problem why its connectors are unknown, or null
     * @param total the number of connectors
     */
    public record ConnectCluster(
            int id,
            String address,
            @Nullable String problem,
            int total,
            List<ConnectorView> connectors) {}

    /** The operations on a connector that the dashboard supports. */
    public enum Change {
        PAUSE("PUT", "/pause"),
        RESUME("PUT", "/resume"),
        RESTART("POST", "/restart?includeTasks=true"),
        RESTART_FAILED("POST", "/restart?includeTasks=true&onlyFailed=true"),
        DELETE("DELETE", "");

        private final String method;
        private final String path;

        Change(String method, String path) {
            this.method = method;
            this.path = path;
        }
    }

    /** Queries all clusters concurrently. */
    public List<ConnectCluster> all() {
        List<ConnectAddress> known = addresses.get();
        List<CompletableFuture<ConnectCluster>> pending =
                IntStream.range(0, known.size())
                        .mapToObj(id -> cluster(id, known.get(id)))
                        .toList();
        return pending.stream().map(CompletableFuture::join).toList();
    }

    private CompletableFuture<ConnectCluster> cluster(int id, ConnectAddress address) {
        // Signing a token can fail, which is then the problem of this cluster.
        return CompletableFuture.completedFuture("/connectors?expand=status&expand=info")
                .thenCompose(path -> send(address, "GET", path, null))
                .thenApply(connectors -> view(id, address, connectors))
                .exceptionally(failure ->
                        new ConnectCluster(
                                id, address.url(), reason(address, failure), 0, List.of()));
    }

    private static ConnectCluster view(int id, ConnectAddress address, JsonNode connectors) {
        var byName = new TreeMap<String, JsonNode>();
        connectors.properties().forEach(each -> byName.put(each.getKey(), each.getValue()));
        return new ConnectCluster(
                id,
                address.url(),
                null,
                byName.size(),
                byName.entrySet().stream()
                        .map(each -> ConnectorView.of(each.getKey(), each.getValue()))
                        .toList());
    }

    /**
     * @throws ProblemException if the cluster does not exist or rejects the request
     */
    public void change(int cluster, String connector, Change change, PlanRequest request) {
        ConnectAddress address = address(cluster);
        String name = encode(connector);
        request.confirm(() -> {
            // The hash of the configuration reveals a connector that was replaced.
            JsonNode config = call(address, "GET", "/connectors/" + name + "/config", null);
            var settings = new TreeMap<String, JsonNode>();
            config.properties().forEach(each -> settings.put(each.getKey(), each.getValue()));
            return new Plan(
                            "change_connector",
                            List.of(
                                    Plan.target(
                                            "address",
                                            address.url(),
                                            "connector",
                                            connector,
                                            "change",
                                            change)),
                            settings.toString())
                    .withEffects(() ->
                            change == Change.DELETE
                                    ? List.of(Effect.CONNECTOR_DELETED)
                                    : List.of());
        });
        call(address, change.method, "/connectors/" + name + change.path, null);
    }

    ConnectAddress address(int cluster) {
        List<ConnectAddress> known = addresses.get();
        if (cluster < 0 || cluster >= known.size()) {
            throw new ProblemException(
                    Problem.notFound(
                            "Connect cluster "
                                    + cluster
                                    + " does not exist: taffrail.gateway.connect-url lists "
                                    + known.size()));
        }
        return known.get(cluster);
    }

    static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    JsonNode call(ConnectAddress address, String method, String path, @Nullable Object body) {
        try {
            return send(address, method, path, body).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ProblemException rejected
                    ? rejected
                    : new ProblemException(unavailable(reason(address, e)));
        }
    }

    private CompletableFuture<JsonNode> send(
            ConnectAddress address, String method, String path, @Nullable Object body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(address.url() + path))
                        .header("Accept", "application/json")
                        .header("Content-Type", "application/json")
                        .method(
                                method,
                                body == null
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(
                                                JsonMapper.shared().writeValueAsString(body)));
        String authorization =
                address.authorization() == null ? ownAuthorization.get() : address.authorization();
        if (authorization != null) {
            request.header("Authorization", authorization);
        }
        CompletableFuture<HttpResponse<String>> sent =
                client().sendAsync(
                                request.build(),
                                BodyHandlers.limiting(BodyHandlers.ofString(), RESPONSE_BYTES_MAX));
        return sent.copy()
                .orTimeout(TIMEOUT_S, TimeUnit.SECONDS)
                .whenComplete((_, failure) -> {
                    String peer = "Kafka Connect at " + address;
                    if (failure == null) {
                        failures.succeeded(peer);
                    } else {
                        sent.cancel(true);
                        failures.failed(peer, failure);
                    }
                })
                .thenApply(response -> parseResponse(address, response));
    }

    private static JsonNode parseResponse(ConnectAddress address, HttpResponse<String> response) {
        JsonNode body;
        try {
            body =
                    response.body().isBlank()
                            ? JsonMapper.shared().createObjectNode()
                            : JsonMapper.shared().readTree(response.body());
        } catch (JacksonException e) {
            throw new ProblemException(
                    unavailable(
                            address
                                    + " returned "
                                    + response.statusCode()
                                    + " with a non-JSON body: it is not a Kafka Connect worker"));
        }
        int status = response.statusCode();
        if (status < 300) {
            return body;
        }
        String detail = body.path("message").asString(address + " returned " + status);
        throw new ProblemException(
                switch (status) {
                    case 403 -> unavailable(address + " rejected this gateway: " + detail);
                    case 401 ->
                            unavailable(
                                    address
                                            + " rejected this gateway: add credentials to taffrail.gateway.connect-url, as in"
                                            + " http://USER:PASSWORD@HOST:PORT");
                    case 400 -> Problem.badRequest(detail);
                    case 404 -> Problem.notFound(detail);
                    // Connect reports an existing connector and a rebalance with the same status.
                    case 409 ->
                            detail.contains("already exists")
                                    ? new Problem(
                                            409,
                                            409,
                                            "conflict",
                                            "Connector exists",
                                            detail + ". Use another name.",
                                            false)
                                    : unavailable(
                                            "the workers are rebalancing their connectors: retry in a few seconds");
                    default -> unavailable(detail);
                });
    }

    private static Problem unavailable(String detail) {
        return new Problem(503, 503, "unavailable", "Not available", detail, true);
    }

    private static String reason(ConnectAddress address, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        if (cause instanceof SSLException) {
            return "the TLS handshake with "
                    + address
                    + " failed: "
                    + FailureCauses.describe(cause);
        }
        return cause instanceof ProblemException rejected
                ? rejected.problem().detail()
                : "no Kafka Connect worker is responding at "
                        + address
                        + ": check that it is running and that this gateway can reach it";
    }

    /** Created on first use, because most nodes have no worker. */
    private synchronized HttpClient client() {
        if (client == null) {
            client = HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).build();
        }
        return client;
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.shutdownNow();
        }
    }
}
