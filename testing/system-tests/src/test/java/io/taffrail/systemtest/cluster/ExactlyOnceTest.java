package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Kafka Streams gives the exact result while nodes are killed. */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("failover")
@ExtendWith(SharedCluster.class)
class ExactlyOnceTest {

    private static final int PARTITIONS = 2;
    private static final int SHOPS = 20;
    private static final int REGIONS = 3;

    /** Older records would be deleted by retention. */
    private static final long FIRST_MS = System.currentTimeMillis();

    private static final Duration DURATION = Duration.ofSeconds(Integer.getInteger("seconds", 120));
    private static final Duration BETWEEN_KILLS = Duration.ofSeconds(20);

    @Test
    void aJoinAndACountInWindowsAreExactWhileABrokerAndAGatewayAreKilled(
            LocalCluster cluster, @TempDir Path directory) throws Exception {
        for (String topic :
                List.of(
                        ExactCounts.SALES,
                        ExactCounts.SHOPS,
                        ExactCounts.JOINED,
                        ExactCounts.COUNTS)) {
            cluster.createTopic(topic, PARTITIONS);
        }
        String servers = cluster.bootstrapServers();
        int sold;
        try (var producer = producer(servers);
                var app = new ExactCounts(servers, directory)) {
            for (int shop = 0; shop < SHOPS; shop++) {
                producer.send(record(ExactCounts.SHOPS, 0, "shop-" + shop, region(shop)));
            }
            producer.flush();
            await().atMost(Duration.ofSeconds(60)).until(app::isRunning);
            sold = sellWhileNodesDie(cluster, producer);
            int all = sold;
            await().atMost(Duration.ofSeconds(120))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> committed(servers, ExactCounts.JOINED).size() >= all);
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(
                            () -> assertThat(counts(servers)).isEqualTo(expectedCounts(all)));
        }
        assertThat(committed(servers, ExactCounts.JOINED).stream().map(ConsumerRecord::value))
                .as("%d sales, each of them once", sold)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, sold).mapToObj(Integer::toString).toList());
    }

    private static int sellWhileNodesDie(
            LocalCluster cluster, KafkaProducer<String, String> producer) {
        long untilNs = System.nanoTime() + DURATION.toNanos();
        int sold = 0;
        for (int round = 0; System.nanoTime() < untilNs; round++) {
            String broker = "broker-" + (1 + round % 3);
            String gateway = "gateway-" + (1 + round % 2);
            cluster.run("kill", broker);
            cluster.run("kill", gateway);
            sold = sell(producer, sold, BETWEEN_KILLS.dividedBy(2));
            cluster.run("start", broker);
            cluster.run("start", gateway);
            sold = sell(producer, sold, BETWEEN_KILLS.dividedBy(2));
        }
        return sold;
    }

    /** About 500 a second. */
    private static int sell(KafkaProducer<String, String> producer, int first, Duration duration) {
        long untilNs = System.nanoTime() + duration.toNanos();
        int sold = first;
        while (System.nanoTime() < untilNs) {
            for (int i = 0; i < 25; i++, sold++) {
                producer.send(record(ExactCounts.SALES, sold, "shop-" + sold % SHOPS, "" + sold));
            }
            producer.flush();
            LockSupport.parkNanos(50_000_000);
        }
        return sold;
    }

    /** There is one sale per millisecond of event time. */
    private static ProducerRecord<String, String> record(
            String topic, int number, String key, String value) {
        return new ProducerRecord<>(topic, null, FIRST_MS + number, key, value);
    }

    private static String region(int shop) {
        return "region-" + shop % REGIONS;
    }

    private static Map<String, Long> expectedCounts(int sold) {
        Map<String, Long> counts = new HashMap<>();
        for (int sale = 0; sale < sold; sale++) {
            long atMs = FIRST_MS + sale;
            long window = atMs - atMs % ExactCounts.WINDOW_MS;
            counts.merge(region(sale % SHOPS) + "@" + window, 1L, Long::sum);
        }
        return counts;
    }

    private static Map<String, Long> counts(String servers) {
        Map<String, Long> counts = new HashMap<>();
        committed(servers, ExactCounts.COUNTS)
                .forEach(each -> counts.put(each.key(), Long.valueOf(each.value())));
        return counts;
    }

    private static KafkaProducer<String, String> producer(String servers) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers),
                new StringSerializer(),
                new StringSerializer());
    }

    private static List<ConsumerRecord<String, String>> committed(String servers, String topic) {
        List<TopicPartition> partitions =
                IntStream.range(0, PARTITIONS).mapToObj(p -> new TopicPartition(topic, p)).toList();
        var settings =
                Map.<String, Object>of(
                        "bootstrap.servers", servers, "isolation.level", "read_committed");
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<ConsumerRecord<String, String>> all = new ArrayList<>();
            while (ends.entrySet().stream()
                    .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                consumer.poll(Duration.ofMillis(200)).forEach(all::add);
            }
            return all;
        }
    }
}
