package io.taffrail.systemtest.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Streams application copies a topic, and consumers of both group protocols read the copy. */
@Tag("system")
@Tag("swarm")
@Tag("storage")
class RepeatedRestartsTest {

    private static final int PARTITIONS = 4;
    private static final Duration IDLE = Duration.ofSeconds(3);

    private final Set<String> sent = new HashSet<>();
    private final List<Reader> readers = new ArrayList<>();

    @Test
    void javaClientsReadEverythingAndKeepTheirIdleFetchRate(@TempDir Path directory)
            throws Exception {
        try (var node = new NodeProcess(directory)) {
            node.start();
            var settings = new Properties();
            settings.putAll(
                    Map.of(
                            "bootstrap.servers",
                            node.bootstrapServers(),
                            "application.id",
                            "copier",
                            "state.dir",
                            directory.resolve("streams").toString(),
                            "auto.offset.reset",
                            "earliest"));
            try (var admin = Admin.create(settings)) {
                admin.createTopics(
                                List.of(
                                        new NewTopic("in", PARTITIONS, (short) 1),
                                        new NewTopic("out", PARTITIONS, (short) 1)))
                        .all()
                        .get();
            }
            var topology = new StreamsBuilder();
            topology.stream("in", Consumed.with(Serdes.String(), Serdes.String())).to("out");
            try (var streams = new KafkaStreams(topology.build(), settings);
                    var producer =
                            new KafkaProducer<>(
                                    settings, new StringSerializer(), new StringSerializer());
                    var classic = new Reader(settings, "classic");
                    var modern = new Reader(settings, "consumer")) {
                readers.addAll(List.of(classic, modern));
                streams.start();
                sendAndReceive(producer);
                double before = idleFetches(streams);
                assertThat(before).isPositive();
                for (int restart = 1; restart <= 10; restart++) {
                    if (restart % 2 == 0) {
                        node.kill();
                    } else {
                        node.stop();
                    }
                    node.start();
                    sendAndReceive(producer);
                    double after = idleFetches(streams);
                    System.out.printf(
                            "restart %d: %.0f idle fetches, %.0f before%n", restart, after, before);
                    assertThat(after).isLessThan(1.5 * before);
                }
            }
        }
    }

    private void sendAndReceive(KafkaProducer<String, String> producer) throws Exception {
        for (int i = 0; i < 5 * PARTITIONS; i++) {
            String value = Integer.toString(sent.size());
            producer.send(new ProducerRecord<>("in", i % PARTITIONS, value, value)).get();
            sent.add(value);
        }
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() ->
                        assertThat(readers)
                                .allSatisfy(each -> assertThat(each.received).isEqualTo(sent)));
    }

    private double idleFetches(KafkaStreams streams) {
        double before = fetches(streams);
        await().during(IDLE).until(() -> readers.stream().allMatch(each -> each.thread.isAlive()));
        return fetches(streams) - before;
    }

    private double fetches(KafkaStreams streams) {
        var metrics = new ArrayList<Metric>(streams.metrics().values());
        readers.forEach(each -> metrics.addAll(each.consumer.metrics().values()));
        return metrics.stream()
                .filter(each -> each.metricName().name().equals("fetch-total"))
                .mapToDouble(each -> (double) each.metricValue())
                .sum();
    }

    private static final class Reader implements AutoCloseable {
        final Set<String> received = ConcurrentHashMap.newKeySet();
        final KafkaConsumer<String, String> consumer;
        final Thread thread;
        volatile boolean isClosed;

        Reader(Properties common, String protocol) {
            var settings = (Properties) common.clone();
            settings.putAll(Map.of("group.id", protocol, "group.protocol", protocol));
            consumer =
                    new KafkaConsumer<>(
                            settings, new StringDeserializer(), new StringDeserializer());
            thread = Thread.ofPlatform().start(this::poll);
        }

        private void poll() {
            try (consumer) {
                consumer.subscribe(List.of("out"));
                while (!isClosed) {
                    consumer.poll(Duration.ofMillis(100))
                            .forEach(each -> received.add(each.value()));
                }
            }
        }

        @Override
        public void close() throws InterruptedException {
            isClosed = true;
            thread.join();
        }
    }
}
