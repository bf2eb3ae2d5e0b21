package io.taffrail.systemtest.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.cluster.LocalCluster;
import io.taffrail.systemtest.cluster.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Flink SQL and Kafka Streams are exact while they, brokers and gateways are killed. */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("clients")
@ExtendWith(SharedCluster.class)
class ExactResultsTest {

    private static final int BUYERS = 20;
    private static final int ROUNDS = 4;
    private static final int SOLD_EACH = 5_000;
    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void sumsOverTimeAndAJoinInSqlAreExact(LocalCluster cluster) throws Exception {
        String servers = cluster.bootstrapServers();
        for (String topic : List.of("purchases", "buyers", "revenue-by-time", "deliveries")) {
            cluster.createTopic(topic, 1);
        }
        try (var example = Example.copy("sql", cluster.httpUrl(1), servers);
                var producer = producer(servers)) {
            for (int buyer = 0; buyer < BUYERS; buyer++) {
                producer.send(
                        new ProducerRecord<>(
                                "buyers", "buyer-" + buyer, "{\"city\":\"" + city(buyer) + "\"}"));
            }
            producer.flush();
            Runnable start =
                    () -> example.follow("mvn -q compile exec:exec &", "The queries are running");
            int sold =
                    sellWhileProcessesDie(
                            cluster, example, start, number -> producer.send(purchase(number)));
            // Closes the last window.
            producer.send(purchase("last", 0, Instant.parse("2027-01-01T00:00:00Z")));
            producer.flush();
            assertSumsAreExact(servers, sold);
            assertEachPurchaseIsDelivered(servers, sold);
        }
    }

    @Test
    void sumsOfKafkaStreamsAreExact(LocalCluster cluster) throws Exception {
        String servers = cluster.bootstrapServers();
        try (var example = Example.copy("stream-processing", cluster.httpUrl(1), servers);
                var producer = producer(servers)) {
            assertThat(example.run("taffrail apply taffrail.yaml")).contains("2 created");
            Runnable start =
                    () ->
                            example.follow(
                                    "mvn -q compile exec:java &",
                                    "Running: reading the topic sales and writing the table revenue");
            int sold =
                    sellWhileProcessesDie(
                            cluster,
                            example,
                            start,
                            number ->
                                    producer.send(
                                            new ProducerRecord<>(
                                                    "sales", "product-" + number % BUYERS, "3")));
            for (int product = 0; product < BUYERS; product++) {
                example.follow(
                        "curl localhost:8080/topics/revenue/table/product-" + product,
                        "\"value\":%d,".formatted(3 * sold / BUYERS));
            }
        }
    }

    /**
     * Each process is killed while records are written.
     *
     * @return the number of records written
     */
    private static int sellWhileProcessesDie(
            LocalCluster cluster, Example example, Runnable start, IntConsumer seller) {
        int sold = 0;
        start.run();
        for (int round = 0; round < ROUNDS; round++) {
            String broker = "broker-" + (1 + round % 3);
            String gateway = "gateway-" + (1 + round % 2);
            cluster.run("kill", broker);
            cluster.run("kill", gateway);
            sold = sell(seller, sold);
            example.run("kill -9 %%");
            cluster.run("start", broker);
            cluster.run("start", gateway);
            sold = sell(seller, sold);
            start.run();
            sold = sell(seller, sold);
        }
        return sold;
    }

    /** Spread over five seconds, so that results are committed in between. */
    private static int sell(IntConsumer seller, int first) {
        for (int i = 0; i < SOLD_EACH; i++) {
            seller.accept(first + i);
            if (i % 100 == 99) {
                LockSupport.parkNanos(100_000_000);
            }
        }
        return first + SOLD_EACH;
    }

    private static KafkaProducer<String, String> producer(String servers) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers),
                new StringSerializer(),
                new StringSerializer());
    }

    private static ProducerRecord<String, String> purchase(int number) {
        return purchase("p" + number, number % BUYERS, FIRST.plusMillis(100L * number));
    }

    private static ProducerRecord<String, String> purchase(String id, int buyer, Instant at) {
        return new ProducerRecord<>(
                "purchases",
                "{\"id\":\"%s\",\"buyer\":\"buyer-%d\",\"eur\":%d,\"bought_at\":\"%s\"}"
                        .formatted(id, buyer, 1 + buyer, at));
    }

    private static String city(int buyer) {
        return "city-" + buyer % 3;
    }

    private static void assertSumsAreExact(String servers, int sold) {
        Map<String, Long> expected = new HashMap<>();
        for (int i = 0; i < sold; i++) {
            long second = 100L * i / 10_000 * 10;
            String since = FIRST.plusSeconds(second).toString().replace("T", " ").replace("Z", "");
            expected.merge(since + " buyer-" + i % BUYERS, 1L + i % BUYERS, Long::sum);
        }
        List<String> seen = new ArrayList<>();
        try (var topic = new FollowedTopic(servers, "revenue-by-time")) {
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> {
                        topic.read(record -> seen.add(sum(record.value())));
                        assertThat(seen).hasSizeGreaterThanOrEqualTo(expected.size());
                    });
        }
        assertThat(seen)
                .as("each sum once")
                .containsExactlyInAnyOrderElementsOf(
                        expected.entrySet().stream()
                                .map(sum -> sum.getKey() + " " + sum.getValue())
                                .toList());
    }

    private static String sum(String record) {
        var sum = FollowedTopic.json(record);
        return sum.path("since").asString()
                + " "
                + sum.path("buyer").asString()
                + " "
                + sum.path("eur").asLong();
    }

    private static void assertEachPurchaseIsDelivered(String servers, int sold) {
        Map<String, String> cities = new HashMap<>();
        try (var topic = new FollowedTopic(servers, "deliveries")) {
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> {
                        topic.read(record ->
                                cities.put(
                                        record.key(),
                                        FollowedTopic.json(record.value())
                                                .path("city")
                                                .asString()));
                        assertThat(cities).hasSize(sold + 1);
                    });
        }
        for (int i = 0; i < sold; i++) {
            assertThat(cities).containsEntry("p" + i, city(i % BUYERS));
        }
    }
}
