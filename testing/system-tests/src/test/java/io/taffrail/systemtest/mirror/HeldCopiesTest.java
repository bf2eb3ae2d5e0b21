package io.taffrail.systemtest.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.TaffrailCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Held records and their dead letters survive a standby's failover, a restore and a restart. */
@Tag("system")
@Tag("swarm")
@Tag("standby")
class HeldCopiesTest {

    private static final String QUEUE = "/topics/jobs/queues/workers";

    @TempDir Path directory;
    private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void stop() {
        http.close();
    }

    @Test
    void aStandbyFollowsThePrimaryAndHoldsTheRestAfterAFailover() throws Exception {
        try (var standbyNode = start("standby");
                var standby = new Clients(standbyNode.bootstrapServers())) {
            try (var primaryNode = start("primary");
                    var primary = new Clients(primaryNode.bootstrapServers())) {
                prepare(primaryNode, primary);
                try (var _ =
                        new MirrorProcess(
                                directory,
                                "--source=" + primary.servers,
                                "--without-acls",
                                "-b",
                                standby.servers)) {
                    standby.awaitCopyOf(primary, "jobs");
                    standby.awaitCopyOf(primary, "dlq.queues");
                    assertThat(standby.read("jobs")).hasSize(10);
                    primary.commit("audit", "jobs", 6);
                    awaitStart(standby, 2);
                    await().atMost(Clients.TIMEOUT)
                            .until(() ->
                                    send(standbyNode, "GET", QUEUE, "")
                                                    .path("dead_lettered")
                                                    .asInt(0)
                                            == 1);
                }
            }
            Clients.succeeds(standby.mirror("promote", "--force"));

            finish(standbyNode, standby);
        }
    }

    @Test
    void aRestoredClusterHoldsTheSameRecordsAfterARestart() throws Exception {
        String target = Files.createDirectory(directory.resolve("backups")).toUri().toString();
        try (var node = start("original");
                var clients = new Clients(node.bootstrapServers())) {
            prepare(node, clients);
            clients.commit("audit", "jobs", 6);
            awaitStart(clients, 2);
            Clients.succeeds(
                    TaffrailCommand.run("backup", "create", target, "-b", clients.servers));
        }
        try (var node = start("restored")) {
            Clients.succeeds(
                    TaffrailCommand.run(
                            "restore",
                            target,
                            "--pause-retention=0s",
                            "-b",
                            node.bootstrapServers()));
        }

        try (var node = start("restored");
                var clients = new Clients(node.bootstrapServers())) {
            finish(node, clients);
        }
    }

    /** Ten expired jobs, of which the queue has finished four. Offset 2 has a dead letter. */
    private void prepare(Standalone node, Clients clients) throws Exception {
        clients.create("jobs", 1, "retention.ms", "1", "retention.groups", "audit");
        send(node, "PUT", QUEUE, "{\"keep_unread\":true}");
        clients.write("jobs", 10);
        for (String outcome : List.of("ack", "ack", "reject", "ack")) {
            settleNext(node, outcome);
        }
        awaitDeadLetter(node);
    }

    private void finish(Standalone node, Clients clients) throws Exception {
        awaitDeadLetter(node);
        assertThat(clients.read("jobs")).hasSize(8);

        send(node, "POST", QUEUE + "/redrive", "");
        for (long offset : List.of(2, 4, 5, 6, 7, 8, 9)) {
            assertThat(settleNext(node, "ack")).isEqualTo(offset);
        }
        awaitStart(clients, 6);
        clients.commit("audit", "jobs", 10);
        awaitStart(clients, 10);
    }

    /** This also proves that retention has run. */
    private void awaitDeadLetter(Standalone node) {
        await().atMost(Clients.TIMEOUT)
                .untilAsserted(() ->
                        assertThat(
                                        send(node, "GET", "/ui/v1/topics/jobs", "")
                                                .path("hold")
                                                .toString())
                                .contains("dead_letter"));
    }

    private static void awaitStart(Clients clients, long offset) {
        await().atMost(Clients.TIMEOUT)
                .untilAsserted(() ->
                        assertThat(clients.offsets("jobs", OffsetSpec.earliest()))
                                .containsValue(offset));
    }

    private long settleNext(Standalone node, String outcome) throws Exception {
        JsonNode job = send(node, "POST", QUEUE + "/receive?limit=1&wait=30s", "").at("/records/0");
        send(
                node,
                "POST",
                QUEUE + "/" + outcome,
                "{\"receipts\":[%s]}".formatted(job.get("receipt")));
        return job.get("offset").asLong();
    }

    private Standalone start(String name) throws Exception {
        return Standalone.start(
                new UpOptions(
                        directory.resolve(name),
                        0,
                        0,
                        "127.0.0.1",
                        Map.of("log.retention.check.interval.ms", "200")));
    }

    private JsonNode send(Standalone node, String method, String path, String body)
            throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(node.httpUrl() + path))
                        .method(method, BodyPublishers.ofString(body));
        return JsonMapper.shared()
                .readTree(http.send(request.build(), BodyHandlers.ofString()).body());
    }
}
