package io.taffrail.systemtest.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodeProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A topic whose records are on the disk, but not in the page cache. */
record ColdTopic(NodeProcess node) {
    static final int RECORDS = 2_000;
    static final int RECORD_BYTES = 16_000;
    private static final String NAME = "cold";
    private static final TopicPartition PARTITION = new TopicPartition(NAME, 0);

    private Map<String, Object> client() {
        return Map.of(
                "bootstrap.servers", node.bootstrapServers(), "isolation.level", "read_committed");
    }

    void fill() throws Exception {
        try (Admin admin = Admin.create(client());
                var producer =
                        new KafkaProducer<>(
                                client(), new StringSerializer(), new StringSerializer())) {
            admin.createTopics(
                            List.of(
                                    new NewTopic(NAME, 1, (short) 1)
                                            .configs(Map.of("segment.bytes", "8000000")),
                                    new NewTopic("tiered", 1, (short) 1)))
                    .all()
                    .get();
            for (int i = 0; i < RECORDS; i++) {
                var _ =
                        producer.send(
                                new ProducerRecord<>(
                                        NAME, "key-" + i % 10, "x".repeat(RECORD_BYTES)));
            }
            producer.send(new ProducerRecord<>("tiered", "x")).get();
        }
    }

    private void evict() throws Exception {
        var dd =
                new ProcessBuilder(
                        "find",
                        node.data().toString(),
                        "-path",
                        "*/cold-0/*",
                        "-exec",
                        "dd",
                        "if={}",
                        "iflag=nocache",
                        "count=0",
                        "status=none",
                        ";");
        assertThat(dd.start().waitFor()).isZero();
    }

    /** Reads it over HTTP, by time and with a consumer. */
    void read() throws Exception {
        evict();
        assertThat(get("/topics/cold/partitions/0/records/1200")).contains("xxxx");
        try (var consumer =
                new KafkaConsumer<>(client(), new StringDeserializer(), new StringDeserializer())) {
            assertThat(consumer.offsetsForTimes(Map.of(PARTITION, 1L)).get(PARTITION).offset())
                    .isZero();
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            for (long next = 0; next < RECORDS; ) {
                var records = consumer.poll(Duration.ofSeconds(60));
                assertThat(records).isNotEmpty();
                for (var record : records) {
                    assertThat(record.offset()).isEqualTo(next++);
                }
            }
        }
    }

    /** Compacts it, and moves another topic to the object store. */
    void compactAndUpload() throws Exception {
        try (Admin admin = Admin.create(client())) {
            set(admin, NAME, "cleanup.policy", "compact");
            set(admin, "tiered", "remote.storage.enable", "true");
            set(admin, "tiered", "local.retention.ms", "1");
            var tiered = new TopicPartition("tiered", 0);
            await().atMost(Duration.ofMinutes(2))
                    .until(() ->
                            admin.listOffsets(Map.of(tiered, OffsetSpec.earliestLocal()))
                                                    .all()
                                                    .get()
                                                    .get(tiered)
                                                    .offset()
                                            == 1
                                    && admin.listOffsets(
                                                            Map.of(
                                                                    PARTITION,
                                                                    OffsetSpec.forTimestamp(1)))
                                                    .all()
                                                    .get()
                                                    .get(PARTITION)
                                                    .offset()
                                            > RECORDS * 0.9);
        }
    }

    static void set(Admin admin, String topic, String name, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(
                        Map.of(
                                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                                List.of(change)))
                .all()
                .get();
    }

    String get(String path) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create(node.httpUrl() + path)).build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}
