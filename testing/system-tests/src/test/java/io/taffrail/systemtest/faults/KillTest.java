package io.taffrail.systemtest.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodeProcess;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeats kill -9 under load. The producer keeps running and retries unacknowledged records.
 * Afterwards every record is stored once, in order, and at its acknowledged offset.
 */
@Tag("system")
@Tag("smoke")
class KillTest {

    private static final int PARTITIONS = 3;
    private static final int VALUE_BYTES = 100;
    private static final long SEED = Long.getLong("seed", System.nanoTime());

    @TempDir Path directory;

    @Test
    void everyAcknowledgedRecordSurvivesAKillOnceAndInOrder() throws Exception {
        run(Integer.getInteger("kill.rounds", 2), Integer.getInteger("kill.records", 300_000));
    }

    @Test
    @Tag("swarm")
    @Tag("storage")
    void everyAcknowledgedRecordSurvivesTwentyKills() throws Exception {
        run(20, 1_000_000);
    }

    private void run(int rounds, int records) throws Exception {
        var random = new Random(SEED);
        System.out.println("KillTest: seed " + SEED);
        try (var node = new NodeProcess(directory)) {
            node.start();
            for (int round = 0; round < rounds; round++) {
                String topic = "kill-" + round;
                create(node, topic);
                long[] ackedOffsets =
                        loadAndKill(node, topic, records, random.nextDouble(0.05, 0.95));
                awaitWordOfRecovery(node);
                check(node, topic, ackedOffsets);
                delete(node, topic);
            }
        }
    }

    /** A starting node logs what it has recovered, but may serve requests before that. */
    private static void awaitWordOfRecovery(NodeProcess node) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() ->
                        assertThat(node.output()).contains("after an unclean shutdown: recovered"));
    }

    /** Returns the acknowledged offset of each record. */
    private static long[] loadAndKill(NodeProcess node, String topic, int records, double killAt)
            throws Exception {
        long[] ackedOffsets = new long[records];
        var acked = new AtomicInteger();
        List<Exception> failures = new ArrayList<>();
        try (var producer = producer(node)) {
            for (int i = 0; i < records; i++) {
                int number = i;
                producer.send(
                        new ProducerRecord<>(topic, i % PARTITIONS, null, value(i)),
                        (metadata, failure) -> {
                            if (failure == null) {
                                ackedOffsets[number] = metadata.offset();
                                acked.incrementAndGet();
                            } else {
                                failures.add(failure);
                            }
                        });
                if (i == (int) (records * killAt)) {
                    // Before that, there may be no log to recover.
                    await().until(() -> acked.get() > 0);
                    node.kill();
                    node.start();
                }
            }
            producer.flush();
        }
        assertThat(failures).isEmpty();
        assertThat(acked.get()).isEqualTo(records);
        return ackedOffsets;
    }

    private static void check(NodeProcess node, String topic, long[] ackedOffsets) {
        int records = ackedOffsets.length;
        int[] next = {0, 1, 2};
        long[] nextOffset = new long[PARTITIONS];
        int seen = 0;
        try (var consumer = consumer(node)) {
            List<TopicPartition> partitions = new ArrayList<>();
            for (int i = 0; i < PARTITIONS; i++) {
                partitions.add(new TopicPartition(topic, i));
            }
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            assertThat(consumer.endOffsets(partitions).values().stream().mapToLong(o -> o).sum())
                    .as("records in the log of seed " + SEED)
                    .isEqualTo(records);
            long deadline = System.nanoTime() + 60_000_000_000L;
            while (seen < records && System.nanoTime() < deadline) {
                for (var record : consumer.poll(Duration.ofMillis(500))) {
                    int number = ByteBuffer.wrap(record.value()).getInt();
                    int partition = record.partition();
                    if (number != next[partition]
                            || record.offset() != nextOffset[partition]
                            || record.offset() != ackedOffsets[number]) {
                        throw new AssertionError(
                                "seed %d: %s-%d@%d holds record %d, acknowledged at %d; expected %d"
                                        .formatted(
                                                SEED,
                                                topic,
                                                partition,
                                                record.offset(),
                                                number,
                                                ackedOffsets[number],
                                                next[partition]));
                    }
                    next[partition] += PARTITIONS;
                    nextOffset[partition]++;
                    seen++;
                }
            }
        }
        assertThat(seen).isEqualTo(records);
    }

    private static byte[] value(int number) {
        return ByteBuffer.allocate(VALUE_BYTES).putInt(number).array();
    }

    private static void create(NodeProcess node, String topic) throws Exception {
        try (Admin admin = admin(node)) {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1))).all().get();
        }
    }

    private static void delete(NodeProcess node, String topic) throws Exception {
        try (Admin admin = admin(node)) {
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }

    private static Admin admin(NodeProcess node) {
        return Admin.create(Map.<String, Object>of("bootstrap.servers", node.bootstrapServers()));
    }

    private static KafkaProducer<byte[], byte[]> producer(NodeProcess node) {
        var properties = new Properties();
        properties.put("bootstrap.servers", node.bootstrapServers());
        properties.put("acks", "all");
        properties.put("linger.ms", "5");
        properties.put("max.block.ms", "60000");
        properties.put("delivery.timeout.ms", "120000");
        properties.put("reconnect.backoff.max.ms", "200");
        return new KafkaProducer<>(
                properties, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static KafkaConsumer<byte[], byte[]> consumer(NodeProcess node) {
        var properties = new Properties();
        properties.put("bootstrap.servers", node.bootstrapServers());
        properties.put("enable.auto.commit", "false");
        properties.put("fetch.max.bytes", "10000000");
        return new KafkaConsumer<>(
                properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }
}
