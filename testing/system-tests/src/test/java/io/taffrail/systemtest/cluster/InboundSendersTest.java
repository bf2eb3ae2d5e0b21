package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodePackages;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.libraries.Nginx;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Three senders' libraries deliver through nginx to a secured node, which is killed meanwhile. */
@Tag("system")
@Tag("swarm")
@Tag("events")
class InboundSendersTest {

    private static final int EVENTS = 10_000;
    private static final String SECRET = "whsec_" + "c2VjcmV0".repeat(4);

    @TempDir Path directory;

    @Test
    void everyEventIsStoredOnce() throws Exception {
        NodePackages.install();
        try (var cluster = new SecuredCluster(directory, 1);
                var nginx =
                        Nginx.forInbound(
                                directory.resolve("nginx"),
                                URI.create(cluster.first().http).getPort())) {
            Path secret =
                    Files.writeString(directory.resolve("secret"), "\uFEFF" + SECRET + "\r\n");
            List<String> command =
                    new ArrayList<>(
                            List.of(
                                    "node",
                                    NodePackages.DIRECTORY.resolve("senders.js").toString(),
                                    "" + EVENTS,
                                    SECRET));
            for (String sender : List.of("github", "stripe", "standard")) {
                String url =
                        cluster.json(
                                        "inbound set events %1$s --sender %1$s --secret-file %2$s"
                                                .formatted(sender, secret))
                                .get("url")
                                .asString();
                command.add(nginx.url() + URI.create(url).getPath());
            }
            String path = URI.create(command.getLast()).getPath();
            for (String other :
                    List.of(
                            "/topics",
                            "/inbound/..;/topics",
                            "/topics/events/table/..%2F..%2F.." + path.replace("/", "%2F"))) {
                assertThat(Program.run("curl", "-s", "--path-as-is", nginx.url() + other).output())
                        .containsAnyOf("404 Not Found", "accepts POST");
            }

            var sending =
                    CompletableFuture.supplyAsync(
                            () -> Program.runWithin(280, command.toArray(String[]::new)),
                            Thread::startVirtualThread);
            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> sending.isDone() || endOffset(cluster) > EVENTS / 3);
            cluster.first().close();
            String log = cluster.first().output();
            cluster.first().up();
            Program senders = sending.get();

            assertThat(senders.exitCode()).as(senders.output()).isZero();
            assertThat(senders.output()).contains("\"200\":" + EVENTS * 6 / 5, "\"502\"");
            assertThat(cluster.call("GET", "/topics/events/records?limit=1", "")).contains("é😀");
            assertThat(deliveryIds(cluster)).hasSize(EVENTS).doesNotHaveDuplicates();
            assertThat(cluster.run("inbound results events stripe"))
                    .contains("stored", "duplicate", "push", "evt_");
            assertThat(
                            log
                                    + cluster.first().output()
                                    + cluster.run("cluster events")
                                    + cluster.call("GET", "/metrics", ""))
                    .doesNotContain(SECRET);
            System.out.println("Responses by status: " + senders.output());
        }
    }

    private static long endOffset(SecuredCluster cluster) throws Exception {
        return JsonMapper.shared()
                .readTree(cluster.call("GET", "/topics/events/partitions/0/offsets", ""))
                .get("end_offset")
                .asLong();
    }

    private static List<String> deliveryIds(SecuredCluster cluster) throws Exception {
        List<String> ids = new ArrayList<>();
        String from = "earliest";
        while (true) {
            JsonNode page =
                    JsonMapper.shared()
                            .readTree(
                                    cluster.call(
                                            "GET",
                                            "/topics/events/records?limit=1000&from=" + from,
                                            ""));
            if (page.get("records").isEmpty()) {
                return ids;
            }
            page.get("records")
                    .forEach(each -> ids.add(each.at("/headers/delivery-id").asString()));
            from = page.get("next").asString();
        }
    }
}
