package io.taffrail.systemtest.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.TaffrailCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** A protected topic with an inbound endpoint moves to its standby. */
@Tag("system")
@Tag("swarm")
@Tag("copies")
class MirrorInboundTest {

    private static final String ENDPOINT = "/topics/events/inbound/shop";
    private static final String PROTECTION = "deletion.protection.enable";

    @TempDir Path directory;

    private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void stop() {
        http.close();
    }

    private Standalone start(String name) throws Exception {
        return Standalone.start(
                new UpOptions(directory.resolve(name), 0, 0, "127.0.0.1", Map.of()));
    }

    private HttpResponse<String> send(Standalone node, String method, String path, String body)
            throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(node.httpUrl() + path))
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body.replace('\'', '"')))
                        .build(),
                BodyHandlers.ofString());
    }

    private static String url(HttpResponse<String> response) {
        URI url = URI.create(JsonMapper.shared().readTree(response.body()).get("url").asString());
        return url.getPath() + "?" + url.getQuery();
    }

    @Test
    void theUrlItsSecretItsDeliveryIdsAndTheProtectionSurviveAPromotion() throws Exception {
        try (var primaryNode = start("primary");
                var standbyNode = start("standby");
                var primary = new Clients(primaryNode.bootstrapServers());
                var standby = new Clients(standbyNode.bootstrapServers())) {
            String from = "--source=" + primary.servers;
            primary.create("events", 1, PROTECTION, "true");
            String revoked =
                    url(send(primaryNode, "PUT", ENDPOINT, "{'sender':'url','id_from':'/id'}"));
            String deleted = url(send(primaryNode, "PUT", ENDPOINT + "-old", "{'sender':'url'}"));
            String paused =
                    url(
                            send(
                                    primaryNode,
                                    "PUT",
                                    ENDPOINT + "-leaked",
                                    "{'sender':'url','paused':true}"));
            assertThat(send(primaryNode, "POST", revoked, "{'id':1}").statusCode()).isEqualTo(200);

            try (var _ =
                    new MirrorProcess(directory, from, "--without-acls", "-b", standby.servers)) {
                await().atMost(Clients.TIMEOUT)
                        .until(() ->
                                send(standbyNode, "POST", revoked, "{'id':2}").statusCode() == 503);
                assertThat(send(standbyNode, "POST", ENDPOINT + "/rotate", "").body())
                        .contains("mirrored");
            }
            String current =
                    url(send(primaryNode, "POST", ENDPOINT + "/rotate", "{'overlap_ms':0}"));
            send(primaryNode, "DELETE", ENDPOINT + "-old", "");
            Clients.succeeds(
                    TaffrailCommand.run(
                            "-b",
                            primary.servers,
                            "topic",
                            "alter",
                            "__idempotency_keys",
                            "-c",
                            "retention.ms=345600000"));
            try (var consumer = primary.consumer("group.id", "active")) {
                consumer.subscribe(List.of("events"));
                await().atMost(Clients.TIMEOUT)
                        .until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
                Clients.fails(standby.mirror("promote", from, "--without-acls", "--idle=0s"));
            }
            assertThat(send(primaryNode, "GET", ENDPOINT, "").body()).contains("active");
            // It is cancelled while it waits for the source to stay idle.
            var cancelled =
                    new Thread(
                            () -> standby.mirror("promote", from, "--without-acls", "--idle=5s"));
            cancelled.start();
            await().atMost(Clients.TIMEOUT)
                    .until(() ->
                            send(primaryNode, "POST", current, "{'id':1}").statusCode() == 503);
            cancelled.interrupt();
            cancelled.join();
            await().until(() -> send(primaryNode, "POST", current, "{'id':1}").statusCode() == 200);
            Clients.succeeds(standby.mirror("promote", from, "--without-acls", "--idle=0s"));
            assertThat(send(primaryNode, "POST", current, "{'id':2}").statusCode()).isEqualTo(503);
            assertThat(standby.setting("__idempotency_keys", "retention.ms"))
                    .isEqualTo("345600000");

            await().atMost(Clients.TIMEOUT)
                    .until(() ->
                            send(standbyNode, "POST", current, "{'id':1}").statusCode() == 200);
            assertThat(
                            Stream.of(
                                    send(standbyNode, "POST", current, "{'id':2}"),
                                    send(standbyNode, "POST", revoked, "{'id':3}"),
                                    send(standbyNode, "POST", deleted, "{}"),
                                    send(standbyNode, "POST", paused, "{}")))
                    .map(HttpResponse::statusCode)
                    .containsExactly(200, 401, 404, 503);
            assertThat(standby.read("events"))
                    .map(ConsumerRecord::value)
                    .containsExactly("{\"id\":1}", "{\"id\":2}");
            assertThatThrownBy(() -> standby.admin.deleteTopics(List.of("events")).all().get())
                    .hasMessageContaining(PROTECTION);
        }
    }

    @Test
    void noApiDeletesOrPurgesAProtectedTopicUntilTheSettingIsUnset() throws Exception {
        try (var node = start("node");
                var clients = new Clients(node.bootstrapServers())) {
            String topic = "/v3/clusters/local/topics/events";
            clients.create("events", 1, PROTECTION, "true");
            clients.write("events", 3);

            assertThatThrownBy(() -> clients.purge("events", 2))
                    .hasCauseInstanceOf(PolicyViolationException.class);
            for (String dryRun : List.of("", " --dry-run")) {
                for (String command : List.of("delete events", "purge events --before end")) {
                    assertThat(
                                    Clients.fails(
                                            TaffrailCommand.run(
                                                    "-b %s topic %s%s"
                                                            .formatted(
                                                                    clients.servers,
                                                                    command,
                                                                    dryRun)
                                                            .split(" "))))
                            .contains(PROTECTION + "=false");
                }
            }
            assertThat(
                            Stream.of(
                                    send(node, "DELETE", topic, ""),
                                    send(node, "DELETE", topic + "?dry_run", ""),
                                    send(
                                            node,
                                            "POST",
                                            topic + "/records:delete",
                                            "{'before':'end'}")))
                    .allSatisfy(response ->
                            assertThat(response.body()).contains(PROTECTION + "=false"));
            assertThat(clients.read("events")).hasSize(3);

            Clients.succeeds(
                    TaffrailCommand.run(
                            "-b",
                            clients.servers,
                            "topic",
                            "alter",
                            "events",
                            "-c",
                            PROTECTION + "=false"));
            clients.purge("events", 2);
            assertThat(send(node, "DELETE", topic, "").statusCode()).isEqualTo(204);
        }
    }
}
