package io.taffrail.cli.setup;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.plan.Effect;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The requests of one run to a gateway, over kept connections. All of them can be repeated. A path
 * without a leading slash is below the cluster's.
 */
final class Api implements AutoCloseable {

    private static final int UNAUTHENTICATED = 401;

    /** A new cluster returns this until its coordinators and its registry have loaded. */
    private static final int UNAVAILABLE = 503;

    /** The error code of a temporary failure. Confluent-compatible routes have status 500. */
    private static final int RETRIABLE = 50003;

    private static final long RETRIES_NS_MAX = TimeUnit.SECONDS.toNanos(30);
    private static final long RETRY_MS = 250;

    private final GatewayClient gateway;
    private final HttpClient client = GatewayClient.newClient();

    Api(GatewayClient gateway) {
        this.gateway = gateway;
    }

    /**
     * @throws Rejection if the gateway rejects this request
     * @throws CommandFailure if other requests would fail too
     */
    JsonNode send(String method, String path, @Nullable Object body) throws InterruptedException {
        String full = path.startsWith("/") ? path : "/v3/clusters/local/" + path;
        // The latch is never counted down: each wait ends with its timeout or an interrupt.
        var never = new CountDownLatch(1);
        GatewayClient.Response first = gateway.call(client, method, full, body);
        GatewayClient.Response response = first;
        long startedNs = System.nanoTime();
        while (isTemporary(response)
                && System.nanoTime() - startedNs < RETRIES_NS_MAX
                && !never.await(RETRY_MS, TimeUnit.MILLISECONDS)) {
            response = gateway.call(client, method, full, body);
        }
        if (response.reason() instanceof String reason) {
            if (isTemporary(first) && full.contains("?plan_id=")) {
                // The first attempt's own changes can have outdated the plan.
                throw new CommandFailure(
                        "The request may have been applied in whole or in part: " + first.reason());
            }
            throw response.status() == UNAUTHENTICATED
                            || isTemporary(response)
                            || response.status() < Rejection.INVALID
                    ? new CommandFailure(reason)
                    : new Rejection(response.status(), errorCodeOf(response), reason);
        }
        return response.body();
    }

    private static boolean isTemporary(GatewayClient.Response response) {
        return response.status() == UNAVAILABLE || errorCodeOf(response) == RETRIABLE;
    }

    private static int errorCodeOf(GatewayClient.Response response) {
        return response.body().path("error_code").asInt(0);
    }

    JsonNode get(String path) throws InterruptedException {
        return send("GET", path, null);
    }

    List<JsonNode> list(String path, String field) throws InterruptedException {
        return get(path).path(field).valueStream().toList();
    }

    /** Empty if the resource does not exist. */
    Optional<JsonNode> find(String method, String path, @Nullable Object body)
            throws InterruptedException {
        try {
            return Optional.of(send(method, path, body));
        } catch (Rejection e) {
            if (e.status() != Rejection.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    JsonNode dryRun(String method, String path, @Nullable Object body) throws InterruptedException {
        return send(method, path + (path.contains("?") ? "&" : "?") + "dry_run=true", body);
    }

    /** For the requests that have no dry run. */
    void requireAlterOnCluster() throws InterruptedException {
        if (list("/v3/clusters/local?include_authorized_operations=true", "authorized_operations")
                .stream()
                .noneMatch(each -> each.asString().equals("ALTER"))) {
            throw new Rejection(
                    Rejection.FORBIDDEN,
                    0,
                    "The user is not authorized to ALTER the cluster. Add an ACL with `taffrail acl add`.");
        }
    }

    static List<Effect> effects(JsonNode plan) {
        return plan.path("effects")
                .valueStream()
                .map(each ->
                        new Effect(each.path("text").asString(), each.path("is_loss").asBoolean()))
                .toList();
    }

    /** Encodes the names, and puts them in place of each {@code %s}. */
    @SuppressWarnings("AnnotateFormatMethod")
    static String path(String template, String... names) {
        return template.formatted(List.of(names).stream().map(GatewayClient::encoded).toArray());
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
