package io.taffrail.gateway.dashboard.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.taffrail.gateway.app.MemoryGateway;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A gateway without a configured worker, beside a server on the worker's port. */
@Tag("slow")
class LocalWorkerTest {

    private volatile String workersCluster = "";
    private volatile boolean isContacted;

    @Test
    void onlyARunningWorkerOfThisClusterIsShown() throws Exception {
        var worker =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        worker.createContext("/", this::respond);
        worker.start();
        int port = worker.getAddress().getPort();
        try (var gateway =
                MemoryGateway.start(Map.of("taffrail.gateway.local-connect-port", port))) {
            assertThat(get(gateway, "connectors").path("clusters")).isEmpty();
            assertThat(isContacted).isFalse();

            gateway.cluster().addTopic("connect-configs", 1);
            workersCluster = gateway.cluster().image().clusterId();
            await().until(() -> get(gateway, "session").path("hasConnect").asBoolean());
            assertThat(get(gateway, "connectors").at("/clusters/0/address").asString())
                    .isEqualTo("http://localhost:" + port);

            workersCluster = "another";
            await().until(() -> get(gateway, "connectors").path("clusters").isEmpty());
        } finally {
            worker.stop(0);
        }
    }

    private void respond(HttpExchange exchange) throws IOException {
        isContacted = true;
        boolean isRoot = exchange.getRequestURI().getPath().equals("/");
        exchange.sendResponseHeaders(200, 0);
        JsonMapper.shared()
                .writeValue(
                        exchange.getResponseBody(),
                        isRoot ? Map.of("kafka_cluster_id", workersCluster) : Map.of());
        exchange.close();
    }

    private static JsonNode get(MemoryGateway gateway, String resource) throws IOException {
        try (InputStream body = gateway.uri("/ui/v1/" + resource).toURL().openStream()) {
            return JsonMapper.shared().readTree(body);
        }
    }
}
