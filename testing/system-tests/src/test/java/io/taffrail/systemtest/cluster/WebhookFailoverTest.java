package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.queues.WebhookReceiver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A webhook's gateway is killed, and its endpoints fail. */
@Tag("swarm")
@Tag("failover")
@Tag("system")
@Tag("alone")
class WebhookFailoverTest {

    private static final int RECORDS = 50_000;
    private static final int KEYS = 500;
    private static final String HOOK = "/topics/orders/webhooks/billing";
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @TempDir private Path directory;

    @Test
    void everyRecordArrivesSignedAndInTheOrderOfItsKey() throws Exception {
        try (var receiver = new WebhookReceiver();
                var cluster =
                        LocalCluster.withEnvironment(
                                directory,
                                List.of("TAFFRAIL_GATEWAY_WEBHOOKTARGETS=" + receiver.origin()),
                                "--controllers",
                                "1")) {
            cluster.createTopic("orders", 6);
            JsonNode created =
                    curl(
                            "-X PUT -d '{\"url\":\""
                                    + receiver.origin()
                                    + "/orders\"}' "
                                    + cluster.httpUrl(1)
                                    + HOOK);
            assertThat(created.has("secret")).as("%s", created).isTrue();
            String secret = created.get("secret").asString();
            var count = new AtomicInteger();
            var invalid = new AtomicInteger();
            receiver.on(
                    "orders",
                    (request, exchange) -> {
                        invalid.addAndGet(request.isSignedWith(secret) ? 0 : 1);
                        count.incrementAndGet();
                        WebhookReceiver.status(204).respond(request, exchange);
                    });
            int owner = created.get("gateway").asInt() - 999;
            String survivor = cluster.httpUrl(3 - owner) + HOOK;

            produce(cluster, 0, RECORDS / 2);
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(PATIENCE)
                    .until(() -> count.get() > RECORDS / 10);
            cluster.run("kill", "gateway-" + owner);
            int atKill = count.get();
            assertThat(atKill).isLessThan(RECORDS / 2);
            produce(cluster, RECORDS / 2, RECORDS);

            await().pollInterval(Duration.ofMillis(10))
                    .atMost(PATIENCE)
                    .until(() -> count.get() > atKill + RECORDS / 10);
            receiver.close();
            assertThat(count.get()).isLessThan(RECORDS);
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .during(Duration.ofSeconds(30))
                    .until(() -> curl(survivor).path("state").asString("").equals("probing"));
            receiver.start();

            await().atMost(PATIENCE)
                    .until(() -> curl(survivor).at("/queue/accepted").asInt(0) == RECORDS);
            assertThat(invalid).hasValue(0);
            assertCompleteAndOrdered(receiver.requests("orders"));
            System.out.printf(
                    "%d requests for %d records; killed after %d%n", count.get(), RECORDS, atKill);
        }
    }

    @Test
    void eachTargetGetsOnlyItsRecordsInOrderThroughKillsAddedPartitionsAndANewUrl()
            throws Exception {
        try (var receiver = new WebhookReceiver();
                var cluster =
                        LocalCluster.withEnvironment(
                                directory,
                                List.of("TAFFRAIL_GATEWAY_WEBHOOKTARGETS=" + receiver.origin()),
                                "--controllers",
                                "1")) {
            cluster.createTopic("orders", 3);
            JsonNode created = curl("-X PUT -d '{\"targets\":true}' " + cluster.httpUrl(1) + HOOK);
            int owner = created.get("gateway").asInt() - 999;
            String survivor = cluster.httpUrl(3 - owner);
            List<WebhookReceiver.Request> accepted =
                    Collections.synchronizedList(new ArrayList<>());
            var invalid = new AtomicInteger();
            IntFunction<JsonNode> put =
                    key ->
                            curl(
                                    "-X PUT -d '{\"url\":\"%s/k%d\"}' %s%s/targets/k%d"
                                            .formatted(
                                                    receiver.origin(), key, survivor, HOOK, key));
            for (int key = 0; key < KEYS; key++) {
                String name = "k" + key;
                String secret = put.apply(key).get("secret").asString();
                receiver.on(
                        name,
                        (request, exchange) -> {
                            boolean isOwn = request.json().get("key").asString().equals(name);
                            invalid.addAndGet(isOwn && request.isSignedWith(secret) ? 0 : 1);
                            accepted.add(request);
                            WebhookReceiver.status(204).respond(request, exchange);
                        });
            }
            receiver.on("broken", WebhookReceiver.status(500));
            for (int key = 0; key < KEYS; key += 10) {
                curl(
                        "-X PUT -d '{\"url\":\"%s/broken\"}' %s%s/targets/k%d"
                                .formatted(receiver.origin(), survivor, HOOK, key));
            }

            produce(cluster, 0, RECORDS / 2);
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(PATIENCE)
                    .until(() -> accepted.size() > RECORDS / 10);
            cluster.run("kill", "gateway-" + owner);
            // Only a target that has failed keeps its order when its key moves.
            await().atMost(PATIENCE)
                    .until(() ->
                            curl(survivor + HOOK).at("/queue/accepted").asInt(0)
                                            == RECORDS / 2 * 9 / 10
                                    && curl(survivor + HOOK).at("/target_counts/failing").asInt(0)
                                            == KEYS / 10);
            curl(
                    "-X PATCH -H 'Content-Type: application/json' -d '{\"partitions_count\":7}' "
                            + survivor
                            + "/v3/clusters/local/topics/orders");
            await().atMost(PATIENCE)
                    .until(() -> curl(survivor + HOOK).at("/queue/partitions").size() == 7);
            produce(cluster, RECORDS / 2, RECORDS);
            cluster.run("kill", "broker-1");
            for (int key = 0; key < KEYS; key += 10) {
                int repaired = key;
                await().atMost(PATIENCE).until(() -> put.apply(repaired).has("url"));
            }

            await().atMost(PATIENCE)
                    .until(() -> curl(survivor + HOOK).at("/queue/accepted").asInt(0) == RECORDS);
            assertThat(invalid).hasValue(0);
            assertCompleteAndOrdered(accepted);
        }
    }

    /** A record can be repeated, but only before the next one of its key. */
    private static void assertCompleteAndOrdered(List<WebhookReceiver.Request> requests) {
        Map<String, Integer> latest = new HashMap<>();
        for (WebhookReceiver.Request request : requests) {
            JsonNode record = request.json();
            int sequence = record.get("value").asInt();
            Integer before = latest.put(record.get("key").asString(), sequence);
            assertThat(sequence)
                    .as("%s", record)
                    .isIn(before == null ? List.of(0) : List.of(before, before + 1));
        }
        assertThat(latest.values()).hasSize(KEYS).containsOnly(RECORDS / KEYS - 1);
    }

    private static void produce(LocalCluster cluster, int from, int to) {
        var text = new StringSerializer();
        try (var producer =
                new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrapServers()), text, text)) {
            for (int i = from; i < to; i++) {
                producer.send(
                        new ProducerRecord<>("orders", "k" + i % KEYS, Integer.toString(i / KEYS)));
            }
        }
    }

    private static JsonNode curl(String arguments) {
        return JsonMapper.shared().readTree(Program.shell("curl -s " + arguments).output());
    }
}
