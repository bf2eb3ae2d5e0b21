package io.taffrail.gateway.dashboard.connect;

import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.plan.Plan;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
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
    private static final int CONNECTORS_MAX = 1_000;

    private final List<ConnectAddress> addresses;
    private final @Nullable HttpClient client;

    public ConnectClusters(List<String> urls) {
        this.addresses = urls.stream().map(ConnectAddress::parse).toList();
        this.client =
                addresses.isEmpty()
                        ? null
                        : HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).build();
    }

    public boolean isEmpty() {
        return addresses.isEmpty();
    }

    /**
     * @param id its zero-based index
     * @param problem why its connectors are unknown, or null
     * @param total the number of connectors, of which up to 1,000 are listed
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
        RESTART_FAILED("POST", "/restart?includeTasks=true&onlyFailed=true");

        private final String method;
        private final String path;

        Change(String method, String path) {
            this.method = method;
            this.path = path;
        }
    }

    /** Queries all clusters concurrently. */
    public List<ConnectCluster> all() {
        List<CompletableFuture<ConnectCluster>> pending =
                IntStream.range(0, addresses.size()).mapToObj(this::cluster).toList();
        return pending.stream().map(CompletableFuture::join).toList();
    }

    private CompletableFuture<ConnectCluster> cluster(int id) {
        ConnectAddress address = addresses.get(id);
        return send(address, "GET", "/connectors?expand=status&expand=info")
                .thenApply(connectors -> view(id, address, connectors))
                .exceptionally(failure ->
                        new ConnectCluster(
                                id, address.url(), reason(address, failure), 0, List.of()));
    }

    private static ConnectCluster view(int id, ConnectAddress address, JsonNode connectors) {
        var byName = new TreeMap<String, JsonNode>();
        connectors.properties().forEach(each -> byName.put(each.getKey(), each.getValue()));
        List<ConnectorView> shown = new ArrayList<>();
        byName.entrySet().stream()
                .limit(CONNECTORS_MAX)
                .forEach(each -> shown.add(ConnectorView.of(each.getKey(), each.getValue())));
        return new ConnectCluster(id, address.url(), null, byName.size(), shown);
    }

    /**
     * @throws ProblemException if the cluster does not exist or rejects the request
     */
    public void change(int cluster, String connector, Change change, PlanRequest request) {
        if (cluster < 0 || cluster >= addresses.size()) {
            throw new ProblemException(
                    Problem.notFound(
                            "Connect cluster "
                                    + cluster
                                    + " does not exist: taffrail.gateway.connect-url lists "
                                    + addresses.size()));
        }
        ConnectAddress address = addresses.get(cluster);
        String name = URLEncoder.encode(connector, StandardCharsets.UTF_8).replace("+", "%20");
        try {
            request.confirm(() -> {
                // The hash of the configuration reveals a connector that was replaced.
                JsonNode config = send(address, "GET", "/connectors/" + name + "/config").join();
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
                        settings.toString());
            });
            send(address, change.method, "/connectors/" + name + change.path).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ProblemException rejected
                    ? rejected
                    : new ProblemException(unavailable(reason(address, e)));
        }
    }

    private CompletableFuture<JsonNode> send(ConnectAddress address, String method, String path) {
        if (client == null) {
            throw new IllegalStateException("no client for address " + address);
        }
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(address.url() + path))
                        .header("Accept", "application/json")
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.noBody());
        if (address.authorization() != null) {
            request.header("Authorization", address.authorization());
        }
        CompletableFuture<HttpResponse<String>> sent =
                client.sendAsync(
                        request.build(),
                        BodyHandlers.limiting(BodyHandlers.ofString(), RESPONSE_BYTES_MAX));
        return sent.copy()
                .orTimeout(TIMEOUT_S, TimeUnit.SECONDS)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        sent.cancel(true);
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
                    case 401, 403 ->
                            unavailable(
                                    address
                                            + " rejected this gateway: add credentials to taffrail.gateway.connect-url, as in"
                                            + " http://USER:PASSWORD@HOST:PORT");
                    case 404 -> Problem.notFound(detail);
                    case 409 ->
                            unavailable(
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
        return cause instanceof ProblemException rejected
                ? rejected.problem().detail()
                : "no Kafka Connect worker is responding at "
                        + address
                        + ": check that it is running and that this gateway can reach it";
    }

    @Override
    public void close() {
        if (client != null) {
            client.shutdownNow();
        }
    }
}
