package io.taffrail.systemtest.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs Kafka Connect and Kafka Streams together. Both keep their state in compacted topics, and
 * lose their in-memory state after each round.
 */
final class StatefulApps {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String CONNECTOR = "counting";
    private static final String NUMBERS = "numbers";
    private static final String TEXTS = "texts";
    private static final int KEYS = 200;

    private final String bootstrapServers;
    private final Path directory;
    private final Map<String, String> latest = new HashMap<>();
    private int rounds;

    StatefulApps(String bootstrapServers, Path directory) throws Exception {
        this.bootstrapServers = bootstrapServers;
        this.directory = directory;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            admin.createTopics(
                            List.of(
                                    new NewTopic(NUMBERS, 1, (short) 1),
                                    new NewTopic(TEXTS, 1, (short) 1)))
                    .all()
                    .get();
        }
    }

    /**
     * Restarts both, checks the state of the previous round, and adds to it.
     *
     * @param duration how long to keep overwriting the values of keys
     */
    void round(Duration duration) throws Exception {
        int round = rounds++;
        try (var worker = new ConnectWorker(bootstrapServers);
                var values =
                        new LatestValues(
                                bootstrapServers,
                                TEXTS,
                                Files.createTempDirectory(directory, "streams"))) {
            if (round == 0) {
                worker.create(
                        CONNECTOR,
                        Map.of(
                                "connector.class",
                                CountingConnector.class.getName(),
                                "tasks.max",
                                "1",
                                CountingConnector.TOPIC,
                                NUMBERS));
            } else {
                await().atMost(TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(worker.connectors()).containsExactly(CONNECTOR));
            }
            await().atMost(TIMEOUT).until(values::isRunning);
            assertKnown(values);
            long numbers = end(NUMBERS);
            write(round, duration);
            // A segment rolls only on a write, so both keep running until they are compacted.
            await().atMost(TIMEOUT)
                    .pollInSameThread()
                    .until(() -> {
                        write(round, Duration.ZERO);
                        return isCompacted("latest-values-latest-changelog")
                                && isCompacted("connect-offset");
                    });
            assertKnown(values);
            await().atMost(TIMEOUT).until(() -> end(NUMBERS) > numbers);
        }
    }

    private void assertKnown(LatestValues values) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        latest.forEach((key, value) ->
                                assertThat(values.of(key)).as(key).isEqualTo(value)));
    }

    /**
     * Writes all keys in the first round, and later only the first keys, so that the rest are old.
     */
    private void write(int round, Duration duration) {
        var toText = new StringSerializer();
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers);
        try (var producer = new KafkaProducer<>(settings, toText, toText)) {
            long untilNs = System.nanoTime() + duration.toNanos();
            int keys = round == 0 ? KEYS : KEYS / 4;
            for (int i = 0; i < keys || System.nanoTime() < untilNs; i++) {
                String key = "key-" + i % keys;
                String value = round + "/" + i;
                latest.put(key, value);
                producer.send(new ProducerRecord<>(TEXTS, key, value));
                if (i % keys == 0) {
                    producer.flush();
                }
            }
        }
    }

    private long end(String topic) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            var partition = new TopicPartition(topic, 0);
            return admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition)
                    .get()
                    .offset();
        }
    }

    private boolean isCompacted(String topic) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            var described = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
            return described.partitions().stream()
                    .map(each -> new TopicPartition(topic, each.partition()))
                    .anyMatch(each -> WholeLog.read(bootstrapServers, each).isCompacted());
        }
    }

    /** No number is missing, and the count started only once. */
    void assertCounted() {
        long next = 0;
        for (var record :
                WholeLog.read(bootstrapServers, new TopicPartition(NUMBERS, 0)).records()) {
            long number = ByteBuffer.wrap(record.value()).getLong();
            assertThat(number).as("after %d numbers", next).isBetween(next == 0 ? 0 : 1L, next);
            next = Math.max(next, number + 1);
        }
        assertThat(next).isPositive();
    }
}
