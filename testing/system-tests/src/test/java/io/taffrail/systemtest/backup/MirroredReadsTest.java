package io.taffrail.systemtest.backup;

import static io.taffrail.systemtest.backup.RestoringClient.batch;
import static io.taffrail.systemtest.backup.RestoringClient.joined;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.systemtest.NodePackages;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.clients.ServicesInProcess;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients read a mirrored topic, and its log behaves like any other. */
@Tag("system")
class MirroredReadsTest extends MirroredNode {

    @Test
    void kafkaClientsReadItAndLookUpTimes() throws Exception {
        assertThat(read("orders", 0)).containsExactly("1000 5000 a", "1005 7000 b");
        assertThat(offset("orders", OffsetSpec.forTimestamp(0))).isEqualTo(1_000);
        assertThat(offset("orders", OffsetSpec.forTimestamp(5_001))).isEqualTo(1_005);
        assertThat(offset("orders", OffsetSpec.maxTimestamp())).isEqualTo(1_005);
        assertThat(offset("orders", OffsetSpec.latest())).isEqualTo(1_007);
        assertThat(
                        Program.run(
                                        "kcat",
                                        "-b",
                                        node.bootstrapServers(),
                                        "-C",
                                        "-t",
                                        "orders",
                                        "-e",
                                        "-q",
                                        "-f",
                                        "%o ")
                                .output())
                .isEqualTo("1000 1005 ");
    }

    @Test
    void kafkaJsAndLibrdkafkaCommitItsEnd() throws Exception {
        NodePackages.install();
        String script = NodePackages.DIRECTORY.resolve("drain.js").toString();
        assertThat(Program.run("node", script, node.bootstrapServers(), "orders").output())
                .contains("1000 1005");

        Program.run(
                "kcat",
                "-b",
                node.bootstrapServers(),
                "-o",
                "beginning",
                "-e",
                "-G",
                "kcat",
                "orders");
        assertThat(admin.listConsumerGroupOffsets("kcat").partitionsToOffsetAndMetadata().get())
                .extractingByKey(new TopicPartition("orders", 0))
                .extracting(OffsetAndMetadata::offset)
                .isEqualTo(1_007L);
    }

    @Test
    void everyHttpInterfaceReadsIt() {
        assertThat(curl("/topics/orders/partitions/0/records?offset=0"))
                .contains("first", "second");
        assertThat(curl("/topics/orders/records?partition=0&search=second"))
                .contains("1005")
                .doesNotContain("first");
        assertThat(
                        curl(
                                "/topics/orders/records?from=earliest&limit=2",
                                "-HAccept:text/event-stream"))
                .contains("first", "second");
        assertThat(curl("/topics/prices/table/b")).contains("second");
        assertThat(curl("/ui/v1/sql", JSON, "-d{\"sql\":\"select n from orders\"}"))
                .contains("first", "second");
        assertThat(curl("/topics/orders/queues/workers/receive?wait=30s", "-XPOST"))
                .contains("first");
        awaitFrames("/topics/orders/ws?from=earliest", null, "first", "second");
    }

    @Test
    void aWebhookDeliversIt() throws Exception {
        var bodies = new StringBuffer();
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    bodies.append(
                            new String(
                                    exchange.getRequestBody().readAllBytes(),
                                    StandardCharsets.UTF_8));
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        server.start();
        try {
            String hook = "/topics/orders/webhooks/hook";
            assertThat(
                            curl(
                                    hook,
                                    "-XPUT",
                                    "-d{\"url\":\"http://127.0.0.1:%d/\"}"
                                            .formatted(server.getAddress().getPort())))
                    .endsWith("201");
            soon().untilAsserted(() -> assertThat(bodies).contains("first", "second"));
            curl(hook, "-XDELETE");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void batchesStayUnchangedAndOnlyTheMirrorDeletesThemUntilThePromotion() throws Exception {
        mirror.create(
                "events",
                2,
                Map.of(
                        "retention.ms",
                        "1",
                        "max.message.bytes",
                        "100",
                        "message.timestamp.type",
                        "LogAppendTime"));
        ByteBuffer stamped = batch(0, 1, "stamped", "x".repeat(2 << 20));
        new BatchHeader().wrap(stamped, 0).stampLogAppendTime(4_000);
        soon().until(() ->
                copier.send("events", RECORDS, stamped).equals(List.of(Errors.NONE, Errors.NONE)));
        // Retention has run since then once it has emptied another topic.
        curl(
                V3 + "/topics",
                JSON,
                "-d{\"topic_name\":\"witness\",\"configs\":[{\"name\":\"retention.ms\",\"value\":\"1\"}]}");
        curl("/topics/witness/records", "-dx");
        soon().until(() -> offset("witness", OffsetSpec.earliest()) == 1);

        assertThat(read("events", 1)).containsExactly("0 4000 stamped");
        admin.deleteRecords(
                        Map.of(
                                new TopicPartition("events", 0),
                                RecordsToDelete.beforeOffset(1_003)))
                .all()
                .get();
        assertThat(read("events", 0)).containsExactly("1005 7000 b");

        promote("events");
        soon().until(() -> offset("events", OffsetSpec.earliest()) == 1_007);
        assertThat(copier.send("events", batch(1_007, 8_000, "late", "x")))
                .containsExactly(Errors.INVALID_TOPIC_EXCEPTION);
        try (var producer = producer(Map.of())) {
            assertThat(producer.send(new ProducerRecord<>("events", 0, "k", "v")).get().offset())
                    .isEqualTo(1_007);
        }
    }

    @Test
    void itIsCompactedAndKeepsATombstoneThatIsNewHere() throws Exception {
        mirrored(
                "state",
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        "1000",
                        "min.cleanable.dirty.ratio",
                        "0"));
        copy("state", batch(1_007, 9_000, "a", null));
        copy("state", batch(1_008, 20_000, "c", "x"));

        soon().untilAsserted(() ->
                assertThat(read("state", 0))
                        .containsExactly("1005 7000 b", "1007 9000 a", "1008 20000 c"));
        assertThat(curl("/topics/state/table/a")).endsWith("404");
    }

    @Test
    void aFollowerCatchesUpAndThenLeads() throws Exception {
        try (var services =
                        new ServicesInProcess(directory.resolve("replicated")).broker().broker();
                Admin cluster = services.admin()) {
            var partition = new TopicPartition("t", 0);
            Map<String, String> settings =
                    Map.of(
                            MirrorConfigs.IN_PROGRESS,
                            "true",
                            "retention.ms",
                            "1",
                            "max.message.bytes",
                            "100");
            cluster.createTopics(
                            List.of(new NewTopic("t", Map.of(0, List.of(1, 2))).configs(settings)))
                    .all()
                    .get();
            services.stopLast();
            var first =
                    new RestoringClient(
                            Integer.parseInt(services.bootstrapServers().split(":")[1]));
            ByteBuffer batches = joined(RECORDS, batch(1_007, 8_000, "large", "x".repeat(3 << 20)));
            soon().until(() -> first.send("t", batches).equals(List.of(Errors.NONE)));
            cluster.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1_003)))
                    .all()
                    .get();

            services.restartLastBroker();
            // The list of nodes can still contain the stopped broker.
            soon().until(() ->
                    cluster.describeTopics(List.of("t"))
                                    .allTopicNames()
                                    .get()
                                    .get("t")
                                    .partitions()
                                    .getFirst()
                                    .isr()
                                    .size()
                            == 2);
            cluster.alterPartitionReassignments(
                            Map.of(
                                    partition,
                                    Optional.of(new NewPartitionReassignment(List.of(2)))))
                    .all()
                    .get();
            soon().until(() ->
                    cluster.listPartitionReassignments().reassignments().get().isEmpty());

            assertThat(read(services.bootstrapServers(), partition))
                    .containsExactly("1005 7000 b", "1007 8000 large");
            try (var producer =
                    new KafkaProducer<>(
                            Map.of(
                                    "bootstrap.servers",
                                    services.bootstrapServers(),
                                    "enable.idempotence",
                                    false),
                            new StringSerializer(),
                            new StringSerializer())) {
                assertThatThrownBy(producer.send(new ProducerRecord<>("t", "x"))::get)
                        .hasCauseInstanceOf(PolicyViolationException.class);
            }
        }
    }
}
