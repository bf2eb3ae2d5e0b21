package io.taffrail.systemtest.cluster;

import static io.taffrail.systemtest.cluster.StandbyTest.awaitCurrent;
import static io.taffrail.systemtest.cluster.StandbyTest.from;
import static io.taffrail.systemtest.cluster.StandbyTest.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.systemtest.mirror.MirrorProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Follows docs/guides/standby.md with secured nodes: a drill, a failover, the primary's return, and
 * the way back.
 */
@Tag("system")
@Tag("swarm")
@Tag("standby")
class StandbyGuideTest {

    private static final String USERS = "/v3/clusters/local/users";
    private static final String RECORDS = "/topics/orders/records";
    private static final String PASSIVE = "the cluster is passive";

    @TempDir Path directory;

    private final List<String> delivered = new CopyOnWriteArrayList<>();
    private volatile boolean isReceiverUp = true;
    private String inbound;

    @Test
    void aStandbyIsRehearsedTakesOverAndHandsBack() throws Exception {
        var receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        receiver.createContext(
                "/",
                exchange -> {
                    boolean accepts = isReceiverUp;
                    if (accepts) {
                        delivered.add(
                                JsonMapper.shared()
                                        .readTree(exchange.getRequestBody())
                                        .path("value")
                                        .asString());
                    }
                    exchange.sendResponseHeaders(accepts ? 204 : 503, -1);
                    exchange.close();
                });
        receiver.start();
        try (var primary = cluster("primary");
                var standby = cluster("standby")) {
            prepare(primary, "http://127.0.0.1:" + receiver.getAddress().getPort());
            try (var _ = mirror(primary, standby)) {
                rehearse(primary, standby);
            }
            isReceiverUp = false;
            primary.call("POST", RECORDS, "'lost'");
            primary.call("POST", RECORDS + "?deliver_after=4s", "'reminder'");
            primary.close();
            isReceiverUp = true;
            standby.run("mirror promote --force");
            standby.call("POST", RECORDS, "'second'");

            returnPassively(primary, standby);
            try (var rebuilt = cluster("rebuilt")) {
                assertThat(primary.call("GET", RECORDS + "?from=earliest", ""))
                        .contains("lost")
                        .doesNotContain("reminder");
                assertThat(delivered).containsOnly("first", "second");
                primary.run("cluster mode active");
                soon().until(() -> delivered.containsAll(List.of("lost", "reminder")));
                primary.close();
                goBack(standby, rebuilt);
            }
        } finally {
            receiver.stop(0);
        }
    }

    private void prepare(SecuredCluster primary, String url) throws Exception {
        primary.run("topic create orders");
        primary.run("topic create drill");
        primary.call("PUT", USERS + "/leaver", "{'password':'leaver-password'}");
        primary.call("PUT", "/topics/orders/webhooks/shipping", "{'url':'" + url + "'}");
        primary.call("POST", RECORDS, "'first'");
        inbound =
                primary.json("inbound set orders shop --sender url")
                        .path("url")
                        .asString()
                        .replaceFirst(".*(?=/inbound/)", "");
    }

    private void rehearse(SecuredCluster primary, SecuredCluster standby) throws Exception {
        awaitCurrent(standby);
        assertThat(standby.call("GET", USERS, "")).contains("leaver");
        assertThat(standby.run("mirror promote --dry-run " + from(primary)))
                .contains("__deliveries.orders", "would promote 4 topics");
        standby.run("mirror promote --force --topics drill");
        standby.call("POST", "/topics/drill/records", "1");

        soon().untilAsserted(() ->
                assertThat(standby.attempt("mirror status").output())
                        .contains("promoted for a drill"));
        primary.run("user delete leaver");
        soon().until(() -> !standby.call("GET", USERS, "").contains("leaver"));
        primary.run("topic delete drill");
        standby.run("topic delete drill");
        awaitCurrent(standby);
    }

    private void returnPassively(SecuredCluster primary, SecuredCluster standby) throws Exception {
        primary.first().up("--passive");

        primary.run("cluster mode active --dry-run");
        assertThat(primary.run("cluster mode")).contains("passive");
        assertThat(standby.attempt("mirror verify " + from(primary)).output())
                .contains("orders-0 has changed in the source since the copy ended at offset 1");
        soon().untilAsserted(() ->
                assertThat(primary.call("GET", "/topics/alerts/records?from=earliest", ""))
                        .contains("cluster_passive", "The cluster is passive"));
        requireRejections(primary);
    }

    private void requireRejections(SecuredCluster cluster) throws Exception {
        assertThatThrownBy(() -> cluster.call("POST", RECORDS, "1")).hasMessageContaining(PASSIVE);
        assertThatThrownBy(() ->
                        cluster.call("POST", "/topics/orders/queues/workers/receive?wait=5s", ""))
                .hasMessageContaining(PASSIVE);
        assertThat(cluster.send("", "POST", inbound, "1").statusCode()).isEqualTo(503);
        assertThatThrownBy(() ->
                        cluster.call(
                                "DELETE", "/v3/clusters/local/broker-configs/cluster.passive", ""))
                .hasMessageContaining("cluster mode active");
        try (var producer =
                new KafkaProducer<>(
                        cluster.kafka(), new StringSerializer(), new StringSerializer())) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "late")).get())
                    .hasMessageContaining(PASSIVE);
        }
    }

    private void goBack(SecuredCluster standby, SecuredCluster rebuilt) throws Exception {
        standby.call("POST", RECORDS + "?deliver_after=1h", "'later'");
        try (var _ = mirror(standby, rebuilt)) {
            awaitCurrent(rebuilt);
            standby.run("cluster mode passive");
            assertThat(rebuilt.run("mirror promote " + from(standby)))
                    .contains("__deliveries.orders", "promoted 4 topics");
        }
        assertThat(rebuilt.send("", "POST", inbound, "third").statusCode()).isEqualTo(200);
        soon().until(() -> delivered.contains("third"));
        assertThat(rebuilt.call("GET", RECORDS + "?from=earliest", ""))
                .contains("first", "second", "third");

        standby.run("cluster mode active");
        assertThat(standby.call("GET", "/topics/orders/webhooks/shipping", ""))
                .contains("\"paused\"");
        assertThat(standby.send("", "POST", inbound, "1").statusCode()).isEqualTo(503);
    }

    private SecuredCluster cluster(String name) throws Exception {
        return new SecuredCluster(
                directory.resolve(name),
                1,
                Map.of("TAFFRAIL_ALERTS_TOPIC", "alerts", "TAFFRAIL_ALERTS_DELAY", "1s"));
    }

    private MirrorProcess mirror(SecuredCluster source, SecuredCluster target) throws IOException {
        return StandbyTest.mirror(directory, source, target);
    }
}
