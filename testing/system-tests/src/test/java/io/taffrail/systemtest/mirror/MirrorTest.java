package io.taffrail.systemtest.mirror;

import static io.taffrail.systemtest.mirror.Clients.TIMEOUT;
import static io.taffrail.systemtest.mirror.Clients.fails;
import static io.taffrail.systemtest.mirror.Clients.succeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.protocol.client.NodeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The records of a migration, and what the source loses meanwhile. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("system")
class MirrorTest extends KafkaMigration {

    private static Connections withoutGroups(Connections sockets) {
        return new Connections() {
            @Override
            public List<NodeAddress> bootstrapServers() {
                return sockets.bootstrapServers();
            }

            @Override
            public ApiMessage send(NodeAddress broker, ApiMessage request, short version)
                    throws IOException {
                if (request instanceof ListGroupsRequestData) {
                    throw new IOException("the coordinator is unavailable");
                }
                return sockets.send(broker, request, version);
            }

            @Override
            public void close() {
                sockets.close();
            }
        };
    }

    /** After a promotion by any test, ACLs are only compared. */
    @Test
    @Order(1)
    void aMigrationKeepsRecordsOffsetsSchemasAndAccessControl() throws Exception {
        List<String> topics = List.of("shop.orders", "shop.stamped", "shop.large", "shop.payments");
        fillShop();
        var quotas =
                Map.of(
                        new ClientQuotaEntity(Map.of("user", "bob")),
                        Map.of("producer_byte_rate", 1e6));
        source.admin
                .alterClientQuotas(
                        List.of(
                                new ClientQuotaAlteration(
                                        quotas.keySet().iterator().next(),
                                        List.of(
                                                new ClientQuotaAlteration.Op(
                                                        "producer_byte_rate", 1e6)))))
                .all()
                .get();
        assertThat(succeeds(target.mirror("run", sourceConfig, "--topics=shop.*", "--dry-run")))
                .containsPattern("shop.stamped +create +1 +1 +7 +\\d+ B")
                .contains("would copy 5 topics, 2 groups, 6 ACLs");
        assertThat(target.admin.listTopics().names().get()).doesNotContainAnyElementsOf(topics);

        try (var mirror =
                        new MirrorProcess(
                                directory, sourceConfig, "--topics=shop.*", "-b", target.servers);
                var producer = source.producer("transactional.id", "open");
                var member = source.consumer("group.id", "billing")) {
            topics.forEach(topic -> target.awaitCopyOf(source, topic));
            assertThat(mirror.output())
                    .contains("A setting of topic shop.stamped is not copied: preallocate true");
            try (var rejected = target.producer()) {
                assertThatThrownBy(
                                () -> rejected.send(new ProducerRecord<>("shop.orders", "x")).get())
                        .hasMessageContaining("mirror promote");
            }

            producer.initTransactions();
            producer.beginTransaction();
            long openOffset =
                    producer.send(new ProducerRecord<>("shop.orders", 0, "open", ""))
                            .get()
                            .offset();
            source.commit("early", "shop.orders", openOffset + 1);
            source.admin
                    .createPartitions(Map.of("shop.orders", NewPartitions.increaseTo(4)))
                    .all()
                    .get();
            source.write("shop.stamped", 1);
            target.awaitCopyOf(source, "shop.stamped");
            member.subscribe(List.of("shop.orders"));
            await().pollInSameThread()
                    .atMost(TIMEOUT)
                    .until(() -> !member.poll(Duration.ofMillis(50)).isEmpty());
            assertThat(fails(target.mirror("promote", sourceConfig, "--topics=shop.*")))
                    .contains("open transactions: shop.orders.", "are committing: billing.");
            var first = new TopicPartition("shop.orders", 0);
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(target.committed("early"))
                                    .containsEntry(first, openOffset + " "));
            assertThat(target.ends("shop.orders")).hasSize(4).containsEntry(first, openOffset);
            assertThat(succeeds(target.mirror("status", "--topics=shop.*")))
                    .containsPattern("shop.orders +mirroring +4");

            mirror.stop();
            producer.commitTransaction();
            await().atMost(TIMEOUT)
                    .until(() -> source.ends("shop.orders").get(first) == openOffset + 2);
        }
        source.commit(
                "finished",
                "shop.orders",
                source.ends("shop.orders").get(new TopicPartition("shop.orders", 0)));
        source.purge("shop.stamped", 5);

        for (String how : List.of(sourceConfig, "--force")) {
            assertThat(succeeds(target.mirror("promote", how, "--topics=shop.*", "--dry-run")))
                    .contains("would promote 4 topics");
        }
        String[] promote = {"promote", sourceConfig, "--topics=shop.*,_schemas", "--idle=0s"};
        assertThat(succeeds(target.mirror(promote))).contains("promoted 5 topics");
        for (String topic : topics) {
            assertThat(target.describe(topic)).isNotEmpty().isEqualTo(source.describe(topic));
        }
        try (var producer = target.producer()) {
            assertThat(producer.send(new ProducerRecord<>("shop.stamped", "next")).get().offset())
                    .isEqualTo(11);
        }
        for (String group : List.of("billing", "early", "finished")) {
            assertThat(target.committed(group)).isNotEmpty().isEqualTo(source.committed(group));
        }
        assertThat(succeeds(target.mirror("verify", sourceConfig, "--topics=shop.*")))
                .contains("the copied records are equal");
        assertThat(succeeds(target.mirror(promote))).contains("nothing to do");
        source.write("shop.payments", 2);
        assertThat(fails(target.mirror("verify", sourceConfig, "--topics=shop.payments")))
                .contains(
                        "shop.payments-0 has changed in the source since the copy ended at offset 1");
        assertThat(fails(target.mirror(promote))).contains("--exclude shop.payments");
        assertThat(target.setting("shop.orders", "retention.ms")).isEqualTo("3600000000");
        assertThat(target.setting("shop.orders", "flush.messages")).isEqualTo("1");
        assertThat(target.setting("shop.payments", "min.insync.replicas")).isEqualTo("1");
        assertThat(target.admin.describeAcls(AclBindingFilter.ANY).values().get())
                .containsExactlyInAnyOrderElementsOf(
                        source.admin.describeAcls(AclBindingFilter.ANY).values().get());
        assertThat(target.admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get())
                .isEqualTo(quotas);
        assertThat(target.describe("_schemas")).hasSize(2).isEqualTo(source.describe("_schemas"));
    }

    private static void fillShop() throws Exception {
        source.registerSchema();
        source.create("shop.orders", 3);
        source.create(
                "shop.stamped",
                1,
                "message.timestamp.type",
                "LogAppendTime",
                "preallocate",
                "true",
                "segment.bytes",
                "1048576");
        source.create("shop.large", 1, "max.message.bytes", "7000000");
        source.create("shop.payments", 1);
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            try (var producer =
                    source.producer("compression.type", codec, "transactional.id", "shop")) {
                producer.initTransactions();
                for (int i = 0; i < 2; i++) {
                    producer.beginTransaction();
                    for (int j = 0; j < 9; j++) {
                        producer.send(
                                new ProducerRecord<>(
                                        "shop.orders",
                                        j % 3,
                                        codec,
                                        "value-" + j,
                                        List.of(new RecordHeader("try", new byte[] {(byte) i}))));
                    }
                    producer.flush();
                    if (i == 0) {
                        producer.abortTransaction();
                    } else {
                        producer.commitTransaction();
                    }
                }
            }
        }
        try (var producer = source.producer("max.request.size", "7000000")) {
            producer.send(new ProducerRecord<>("shop.large", "x".repeat(6_000_000))).get();
            producer.send(new ProducerRecord<>("shop.payments", Clients.payment(7))).get();
        }
        set("shop.large", "max.message.bytes", "1000");
        set("shop.payments", "min.insync.replicas", "2");
        source.write("shop.stamped", 10);
        source.purge("shop.stamped", 3);
        source.commit("billing", "shop.orders", 5);
        // The first transaction has three records in this partition, and then its marker.
        source.commit("finished", "shop.orders", 3);
    }

    private static void set(String topic, String name, String value) throws Exception {
        source.admin
                .incrementalAlterConfigs(
                        Map.of(
                                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                                List.of(
                                        new AlterConfigOp(
                                                new ConfigEntry(name, value),
                                                AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    @Test
    void whatTheSourceHasLostIsReportedAndTheTargetKeepsItsRecords() throws Exception {
        List<String> topics =
                List.of(
                        "lost.gap",
                        "lost.recreated",
                        "lost.deleted",
                        "lost.tombstone",
                        "lost.grown",
                        "lost.idle");
        for (String topic : topics) {
            source.create(
                    topic,
                    1,
                    topic.equals("lost.tombstone")
                            ? new String[] {
                                "cleanup.policy",
                                "compact",
                                "segment.ms",
                                "50",
                                "delete.retention.ms",
                                "0",
                                "min.cleanable.dirty.ratio",
                                "0"
                            }
                            : new String[0]);
            source.write(topic, 3);
        }
        source.create("lost.taken", 1);
        target.create("lost.taken", 1);
        try (var mirror = new Running(connect(source), "lost.*")) {
            topics.forEach(topic -> target.awaitCopyOf(source, topic));
            assertThat(mirror.notes)
                    .anyMatch(note -> note.startsWith("Topic lost.taken is not copied"));
        }
        source.write("lost.gap", 4);
        source.purge("lost.gap", 6);
        assertThat(fails(target.mirror("verify", sourceConfig, "--topics=lost.*")))
                .contains(
                        "lost.gap-0: The source deleted offsets 3 to 5",
                        "Topic lost.taken is not copied");
        source.purge("lost.idle", 3);
        source.admin
                .createPartitions(Map.of("lost.grown", NewPartitions.increaseTo(2)))
                .all()
                .get();
        source.admin.deleteTopics(List.of("lost.recreated", "lost.deleted")).all().get();
        source.create("lost.recreated", 1);
        source.write("lost.recreated", 5);
        try (var producer = source.producer()) {
            producer.send(new ProducerRecord<>("lost.tombstone", "key-1", null)).get();
            await().atMost(TIMEOUT)
                    .until(() -> {
                        producer.send(new ProducerRecord<>("lost.tombstone", "other", "")).get();
                        return source.read("lost.tombstone").stream()
                                .noneMatch(each -> each.key().equals("key-1"));
                    });
            producer.send(new ProducerRecord<>("lost.grown", 1, "key", "")).get();
        }
        set("lost.tombstone", "delete.retention.ms", "86400000");
        source.admin
                .deleteRecords(
                        Map.of(
                                new TopicPartition("lost.grown", 1),
                                RecordsToDelete.beforeOffset(1)))
                .all()
                .get();

        String[] problems = {
            "lost.gap-0: The source deleted offsets 3 to 5",
            "lost.recreated: The source has deleted the topic and created it again",
            "lost.deleted: The source has deleted the topic,",
            "lost.tombstone-0: The target still has the record at offset 1",
            "lost.grown-1: The source deleted offsets 0 to 0"
        };
        try (var _ = new Running(connect(source), "lost.*")) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(target.mirror("status", "--topics=lost.*").output())
                                    .contains(problems));
            target.awaitCopyOf(source, "lost.gap");
            target.awaitCopyOf(source, "lost.idle");
        }
        source.write("lost.idle", 1);
        source.purge("lost.gap", 7);
        try (var _ = new Running(withoutGroups(connect(source)), "lost.*")) {
            target.awaitCopyOf(source, "lost.gap");
            target.awaitCopyOf(source, "lost.idle");
        }
        assertThat(fails(target.mirror("status", "--topics=lost.*")))
                .contains(problems)
                .doesNotContain("lost.idle-0");
        assertThat(fails(target.mirror("verify", sourceConfig, "--topics=lost.*")))
                .contains(problems);
        assertThat(
                        fails(
                                target.mirror(
                                        "promote",
                                        sourceConfig,
                                        "--topics=lost.tombstone",
                                        "--idle=0s")))
                .contains(problems[3]);
        assertThat(
                        fails(
                                target.mirror(
                                        "promote",
                                        sourceConfig,
                                        "--topics=lost.tombstone",
                                        "--idle=0s",
                                        "--dry-run")))
                .contains(problems[3], "--force --topics lost.tombstone");
        assertThat(target.read("lost.recreated")).hasSize(3);
        assertThat(target.read("lost.deleted")).hasSize(3);

        assertThat(succeeds(target.mirror("promote", "--force", "--topics=lost.deleted")))
                .containsPattern("lost.deleted +20\\S+Z +unknown");
        target.write("lost.deleted", 1);
        assertThat(target.read("lost.deleted")).hasSize(4);
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void withItsSourceAForcedPromotionFinishesEveryHealthyTopic() throws Exception {
        for (String topic : List.of("forced.orders", "forced.scratch")) {
            source.create(topic, 1);
            source.write(topic, 10);
        }
        try (var _ = new Running(connect(source), "forced.*")) {
            target.awaitCopyOf(source, "forced.orders");
            target.awaitCopyOf(source, "forced.scratch");
        }
        source.admin.deleteTopics(List.of("forced.scratch")).all().get();
        source.write("forced.orders", 90);
        source.commit("forced", "forced.orders", 95);

        assertThat(fails(target.mirror("promote", sourceConfig, "--topics=forced.*", "--idle=0s")))
                .contains("--force --topics forced.scratch`");
        assertThat(
                        succeeds(
                                target.mirror(
                                        "promote",
                                        sourceConfig,
                                        "--topics=forced.*",
                                        "--idle=0s",
                                        "--force",
                                        "--without-acls")))
                .containsPattern("forced.orders +20\\S+Z +0")
                .containsPattern("forced.scratch +\\S+ +unknown");
        assertThat(target.read("forced.orders")).hasSize(100);
        assertThat(target.committed("forced")).containsValue("95 note");
    }
}
