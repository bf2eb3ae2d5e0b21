package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.backup.Seaweed;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The life of a tiered topic on three brokers and SeaweedFS, as Kafka's clients see it. */
@Tag("system")
@Tag("alone")
class TieredTopicTest {

    private static final String TOPIC = "events";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final int VALUE_BYTES = 1_000;
    private static final List<String> ENVIRONMENT =
            List.of(
                    "AWS_ACCESS_KEY_ID=" + Seaweed.ACCESS_KEY,
                    "AWS_SECRET_ACCESS_KEY=" + Seaweed.SECRET_KEY,
                    "AWS_EC2_METADATA_DISABLED=true",
                    "KAFKA_REMOTE_LOG_MANAGER_TASK_INTERVAL_MS=500",
                    "KAFKA_LOG_RETENTION_CHECK_INTERVAL_MS=500",
                    "TAFFRAIL_BROKER_MAINTENANCEMS=500");

    /** Record i has this timestamp plus i. */
    private final long firstMs = System.currentTimeMillis() - TimeUnit.DAYS.toMillis(1);

    private final AtomicReference<Exception> sendFailure = new AtomicReference<>();
    @TempDir private Path directory;
    private Seaweed store;
    private LocalCluster cluster;

    @AfterEach
    void stop() {
        try (var _ = store;
                var _ = cluster) {
            // Closes whichever has started.
        }
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void aSmallTopicSurvivesTheLossOfABrokerAndOfTheStore() throws Exception {
        run(120_000, 17_000_000);
    }

    @Test
    @Tag("swarm")
    @Tag("tiering")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void twoGigabytesSurviveTheLossOfABrokerAndOfTheStore() throws Exception {
        run(2_000_000, 100_000_000);
    }

    private void run(int records, long localBytes) throws Exception {
        store = new Seaweed(directory.resolve("s3"));
        cluster =
                LocalCluster.withEnvironment(
                        directory,
                        ENVIRONMENT,
                        "--controllers=1",
                        "--gateways=1",
                        "--set=taffrail.storage.url=s3://bucket/tiers",
                        "--set=taffrail.storage.s3-endpoint=" + store.endpoint());
        var topic =
                new NewTopic(TOPIC, Map.of(0, List.of(1, 2, 3)))
                        .configs(
                                Map.of(
                                        "remote.storage.enable", "true",
                                        "local.retention.bytes", Long.toString(localBytes),
                                        "file.delete.delay.ms", "0"));
        cluster.admin().createTopics(List.of(topic)).all().get();

        writeDuringFaults(records);
        for (int broker = 1; broker <= 3; broker++) {
            int id = broker;
            eventually()
                    .untilAsserted(() ->
                            assertThat(diskBytes(id))
                                    .as("disk of broker %d", id)
                                    .isBetween(1L, 3 * localBytes));
        }
        replaceReplica(localBytes);
        readAll(records);
        checkOffsets(records);
        purgeAndDelete(records);
        for (int broker = 1; broker <= 3; broker++) {
            assertThat(cluster.log("broker-" + broker))
                    .doesNotContain(Seaweed.ACCESS_KEY, Seaweed.SECRET_KEY, " ERROR ");
        }
    }

    private void writeDuringFaults(int records) throws Exception {
        int part = records / 4;
        try (var producer = producer()) {
            send(producer, 0, part);
            eventually().until(() -> offset(OffsetSpec.latestTiered()) >= 0);

            send(producer, part, 2 * part);
            cluster.run("kill", "broker-1");
            send(producer, 2 * part, 2 * part + part / 2);
            store.close();
            send(producer, 2 * part + part / 2, 3 * part);
            // Neither an acknowledgement nor the start of a current replica needs the store.
            producer.flush();
            cluster.run("kill", "broker-2");
            cluster.start("broker-2", ENVIRONMENT);

            // This replica waits for the store if it is behind the leader's local records.
            var started = CompletableFuture.runAsync(() -> cluster.start("broker-1", ENVIRONMENT));
            eventually()
                    .until(() ->
                            started.isDone()
                                    || cluster.log("broker-1")
                                            .contains("cannot start to replicate"));
            store.restart();
            started.get();
            send(producer, 3 * part, records);
        }
        assertThat(sendFailure.get()).isNull();
        cluster.awaitInSync(TOPIC);
    }

    /** Removes the replica of broker 3, and then moves the partition there, which elects it. */
    private void replaceReplica(long localBytes) throws Exception {
        reassign(List.of(1, 2));
        eventually().until(() -> diskBytes(3) == 0);
        long before = replicatedBytes(3);

        reassign(List.of(3));

        assertThat(cluster.partition(TOPIC, 0).leader().id()).isEqualTo(3);
        assertThat(replicatedBytes(3) - before).isBetween(1L, 3 * localBytes);
        reassign(List.of(3, 1));
    }

    private void readAll(int records) {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "auto.offset.reset",
                        "none");
        try (var consumer =
                new KafkaConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            for (int next = 0; next < records; ) {
                var polled = consumer.poll(Duration.ofMinutes(1));
                assertThat(polled.isEmpty()).as("no records at offset %d", next).isFalse();
                for (ConsumerRecord<byte[], byte[]> record : polled) {
                    if (record.offset() != next || !Arrays.equals(record.value(), value(next))) {
                        throw new AssertionError(
                                "record %d differs, at offset %d".formatted(next, record.offset()));
                    }
                    next++;
                }
            }
        }
    }

    private void checkOffsets(int records) throws Exception {
        assertThat(offset(OffsetSpec.earliest())).isZero();
        assertThat(offset(OffsetSpec.latest())).isEqualTo(records);
        eventually()
                .untilAsserted(() -> {
                    long tiered = offset(OffsetSpec.latestTiered());
                    assertThat(offset(OffsetSpec.earliestPendingUpload())).isEqualTo(tiered + 1);
                    assertThat(offset(OffsetSpec.earliestLocal()))
                            .isBetween(records / 2L, tiered + 1);
                });
        for (long wanted : List.of(0L, records / 3L, records - 1L)) {
            assertThat(offset(OffsetSpec.forTimestamp(firstMs + wanted))).isEqualTo(wanted);
        }
        assertThat(offset(OffsetSpec.maxTimestamp())).isEqualTo(records - 1);
    }

    private void purgeAndDelete(int records) throws Exception {
        purge(records / 2);
        assertThat(offset(OffsetSpec.earliest())).isEqualTo(records / 2);
        eventually()
                .untilAsserted(() ->
                        assertThat(objects())
                                .isNotEmpty()
                                .allMatch(name ->
                                        Long.parseLong(name.split("-", -1)[1]) > records / 2));

        purge(records);
        eventually().untilAsserted(() -> assertThat(objects()).isEmpty());

        try (var producer = producer()) {
            send(producer, records, records + records / 4);
        }
        eventually().until(() -> !objects().isEmpty());
        cluster.admin().deleteTopics(List.of(TOPIC)).all().get();
        eventually().untilAsserted(() -> assertThat(objects()).isEmpty());
    }

    private KafkaProducer<byte[], byte[]> producer() {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "enable.idempotence",
                        true,
                        "batch.size",
                        256 << 10),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private void send(KafkaProducer<byte[], byte[]> producer, int from, int to) {
        for (int i = from; i < to; i++) {
            var _ =
                    producer.send(
                            new ProducerRecord<>(TOPIC, 0, firstMs + i, null, value(i)),
                            (_, failure) -> sendFailure.compareAndSet(null, failure));
        }
    }

    private static byte[] value(int index) {
        byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom(index).nextBytes(value);
        return value;
    }

    private long offset(OffsetSpec spec) throws Exception {
        return cluster.admin()
                .listOffsets(Map.of(PARTITION, spec))
                .partitionResult(PARTITION)
                .get()
                .offset();
    }

    private void purge(long offset) throws Exception {
        cluster.admin()
                .deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    private void reassign(List<Integer> brokers) throws Exception {
        cluster.admin()
                .alterPartitionReassignments(
                        Map.of(PARTITION, Optional.of(new NewPartitionReassignment(brokers))))
                .all()
                .get();
        eventually()
                .untilAsserted(() -> {
                    assertThat(cluster.admin().listPartitionReassignments().reassignments().get())
                            .isEmpty();
                    assertThat(cluster.partition(TOPIC, 0).isr())
                            .map(node -> node.id())
                            .containsExactlyInAnyOrderElementsOf(brokers);
                });
    }

    /** The names of the topics' objects, without their folders. */
    private List<String> objects() {
        return store.keys().stream()
                .filter(key -> key.contains("/topics/") && !key.endsWith("/"))
                .map(key -> key.substring(key.lastIndexOf('/') + 1))
                .toList();
    }

    private long diskBytes(int broker) {
        File[] files =
                directory.resolve("broker-" + broker + "/data/" + PARTITION).toFile().listFiles();
        return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
    }

    private long replicatedBytes(int broker) {
        return Program.run("curl", "-sf", cluster.brokerUrl(broker) + "/actuator/prometheus")
                .output()
                .lines()
                .filter(line ->
                        line.startsWith("kafka_server_brokertopicmetrics_replicationbytesin_total"))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .max()
                .orElseThrow();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1));
    }
}
