package io.taffrail.gateway.dashboard.connect;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds the worker that {@code taffrail connect} has started on this machine. Every call checks
 * again, because a worker of another cluster can take over the port. Thread-safe.
 */
public final class LocalWorker implements Supplier<List<ConnectAddress>> {

    /** A worker with the default settings creates it. */
    public static final String CONFIG_TOPIC = "connect-configs";

    private static final int TIMEOUT_MS = 1_000;
    private static final int RESPONSE_BYTES_MAX = 4_096;

    private final ConnectAddress address;
    private final Supplier<Optional<String>> clusterId;
    private volatile boolean isFound;

    /**
     * @param clusterId empty while the cluster lacks {@link #CONFIG_TOPIC}, so that an unrelated
     *     server on the port receives no requests
     */
    public LocalWorker(int port, Supplier<Optional<String>> clusterId) {
        this.address = new ConnectAddress("http://localhost:" + port, null);
        this.clusterId = clusterId;
    }

    @Override
    public List<ConnectAddress> get() {
        isFound = clusterId.get().filter(this::serves).isPresent();
        return isFound ? List.of(address) : List.of();
    }

    private boolean serves(String cluster) {
        try {
            // Unlike HttpClient, it keeps no threads in a node without a worker.
            var request =
                    (HttpURLConnection)
                            URI.create(address.url() + "/").toURL().openConnection(Proxy.NO_PROXY);
            request.setConnectTimeout(TIMEOUT_MS);
            request.setReadTimeout(TIMEOUT_MS);
            request.setInstanceFollowRedirects(false);
            try (InputStream body = request.getInputStream()) {
                JsonNode worker = JsonMapper.shared().readTree(body.readNBytes(RESPONSE_BYTES_MAX));
                return worker.path("kafka_cluster_id").asString("").equals(cluster);
            } finally {
                request.disconnect();
            }
        } catch (SocketTimeoutException busy) {
            return isFound;
        } catch (IOException | JacksonException notAWorker) {
            return false;
        }
    }
}
