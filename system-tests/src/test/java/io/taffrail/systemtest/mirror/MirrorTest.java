package io.taffrail.systemtest.mirror;

import static io.taffrail.systemtest.mirror.Clients.TIMEOUT;
import static io.taffrail.systemtest.mirror.Clients.fails;
import static io.taffrail.systemtest.mirror.Clients.succeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.copy.RestoredBatches;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.SocketConnections;
import io.taffrail.copy.mirror.Mirror;
import io.taffrail.copy.mirror.MirrorOptions;
import io.taffrail.copy.mirror.Promotion;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Mirrors a stock Kafka, as a user who may only read it. Each test has its own topics. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("system")
class MirrorTest {

    @TempDir static Path directory;

    private static StockKafka kafka;
    private static Standalone node;
    private static Clients source;
    private static Clients target;
    private static String sourceConfig;

    /** A mirror in this process. */
    private static final class Running implements AutoCloseable {
        final List<String> notes = new CopyOnWriteArrayList<>();
        private final Mirror mirror;
        private final CompletableFuture<Void> ended;

        Running(Connections sourceSockets, String topics) {
            var options = new MirrorOptions(List.of(topics), List.of("_schemas"), List.of(), false);
            Connections targetSockets = connect(target);
            mirror =
                    new Mirror(
                            sourceSockets,
                            targetSockets,
                            options,
                            2,
                            Run.inRealTime(Limits.of(1, 60_000, 0)),
                            notes::add);
            ended =
                    CompletableFuture.runAsync(
                            () -> {
                                try (sourceSockets;
                                        targetSockets) {
                                    mirror.run();
                                }
                            },
                            task -> new Thread(task).start());
        }

        @Override
        public void close() {
            mirror.stop();
            ended.join();
        }
    }

    private static Connections connect(Clients cluster) {
        var settings = new Properties();
        settings.put("bootstrap.servers", cluster.servers);
        return new SocketConnections(settings);
    }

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

    private static Standalone startNode(String name, boolean hasAcls) throws Exception {
        Map<String, String> settings =
                new HashMap<>(
                        Map.of(
                                "offsets.topic.num.partitions",
                                "2",
                                "group.initial.rebalance.delay.ms",
                                "0"));
        if (hasAcls) {
            settings.put(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            settings.put("super.users", "User:ANONYMOUS");
        }
        return Standalone.start(
                new UpOptions(directory.resolve(name), 0, 0, "127.0.0.1", settings));
    }

    @BeforeAll
    static void start() throws Exception {
        kafka = new StockKafka(directory.resolve("kafka"), 1, true);
        node = startNode("target", true);
        kafka.awaitNodes();
        source = new Clients(kafka.bootstrapServers());
        target = new Clients(node.bootstrapServers());
        sourceConfig = "--source-config=" + kafka.userConfig();
        source.admin
                .createAcls(
                        List.of(
                                acl(ResourceType.TOPIC, "*", AclOperation.READ),
                                acl(ResourceType.TOPIC, "*", AclOperation.DESCRIBE_CONFIGS),
                                acl(ResourceType.GROUP, "*", AclOperation.DESCRIBE),
                                acl(ResourceType.GROUP, "*", AclOperation.DESCRIBE_CONFIGS),
                                acl(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE),
                                acl(
                                        ResourceType.CLUSTER,
                                        "kafka-cluster",
                                        AclOperation.DESCRIBE_CONFIGS)))
                .all()
                .get();
    }

    private static AclBinding acl(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:mirror", "*", operation, AclPermissionType.ALLOW));
    }

    @AfterAll
    static void stop() throws Exception {
        try (var _ = kafka;
                var _ = node;
                var _ = source;
                var _ = target) {
            // Closes those that have started.
        }
    }

    /** The first promotion of any test ends the copy of ACLs. */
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
        source.write("shop.payments", 2);
        assertThat(fails(target.mirror("verify", sourceConfig, "--topics=shop.payments")))
                .contains("shop.payments-0: The topic is promoted, but offsets 1 to 2 are only in");
        assertThat(succeeds(target.mirror(promote))).contains("nothing to do");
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
                        "lost.taken: The topic is not mirrored");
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

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aGroupThatCannotBeReadIsNamedAndStopsOnlyItself() throws Exception {
        var denial =
                new AclBinding(
                        new ResourcePattern(ResourceType.GROUP, "hidden", PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:mirror", "*", AclOperation.DESCRIBE, AclPermissionType.DENY));
        source.create("partly", 1);
        source.write("partly", 10);
        source.commit("hidden", "partly", 6);
        source.commit("visible", "partly", 5);
        source.admin.createAcls(List.of(denial)).all().get();
        String problem = "The offsets of group hidden are not copied";
        String topics = "--topics=partly";
        try (var _ =
                new MirrorProcess(
                        directory,
                        sourceConfig,
                        topics,
                        "--exclude=_schemas",
                        "--without-acls",
                        "-b",
                        target.servers)) {
            awaitCommitted("5 note", "visible");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(fails(target.mirror("status", topics)))
                                    .contains(problem)
                                    .containsPattern("group offsets +problem"));
            assertThat(fails(target.mirror("verify", sourceConfig, topics)))
                    .contains("found 1 problem");
            assertThat(fails(target.mirror("promote", sourceConfig, topics, "--dry-run")))
                    .contains(problem);
            assertThat(succeeds(target.mirror("promote", "--force", topics, "--dry-run")))
                    .contains(problem);
            succeeds(
                    target.mirror(
                            "promote",
                            sourceConfig,
                            topics,
                            "--dry-run",
                            "--exclude-groups=hidden"));

            source.admin.deleteAcls(List.of(denial.toFilter())).all().get();
            awaitCommitted("6 note", "hidden");
            await().atMost(TIMEOUT).untilAsserted(() -> succeeds(target.mirror("status", topics)));
        } finally {
            source.admin.deleteAcls(List.of(denial.toFilter())).all().get();
            source.admin.deleteConsumerGroups(List.of("hidden")).all().get();
        }
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void settingsThatCanNoLongerBeCopiedAreAProblem() throws Exception {
        var denial =
                new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, "stale", PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:mirror",
                                "*",
                                AclOperation.DESCRIBE_CONFIGS,
                                AclPermissionType.DENY));
        source.create("stale", 1);
        source.write("stale", 1);
        String topics = "--topics=stale";
        try (var _ =
                new MirrorProcess(
                        directory,
                        sourceConfig,
                        topics,
                        "--exclude=_schemas",
                        "--without-acls",
                        "-b",
                        target.servers)) {
            target.awaitCopyOf(source, "stale");
            source.admin.createAcls(List.of(denial)).all().get();
            await().atMost(TIMEOUT)
                    .during(Duration.ofSeconds(5))
                    .untilAsserted(() ->
                            assertThat(fails(target.mirror("status", topics)))
                                    .contains("The settings of topic stale are not copied"));

            source.admin.deleteAcls(List.of(denial.toFilter())).all().get();
            await().atMost(TIMEOUT).untilAsserted(() -> succeeds(target.mirror("status", topics)));
        } finally {
            source.admin.deleteAcls(List.of(denial.toFilter())).all().get();
        }
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aShareGroupContinuesAtItsStartOffsetAndAStreamsGroupIsInUse() throws Exception {
        var partition = new TopicPartition("jobs", 0);
        var group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        var setting =
                new AlterConfigOp(
                        new ConfigEntry("share.isolation.level", "read_committed"),
                        AlterConfigOp.OpType.SET);
        source.create("jobs", 1);
        source.write("jobs", 10);
        source.admin.incrementalAlterConfigs(Map.of(group, List.of(setting))).all().get();
        source.admin.alterShareGroupOffsets("workers", Map.of(partition, 4L)).all().get();
        try (var _ = new Running(connect(source), "jobs")) {
            target.awaitCopyOf(source, "jobs");
        }
        String[] promote = {
            "promote", sourceConfig, "--topics=jobs", "--idle=0s", "--without-acls"
        };
        var topology = new StreamsBuilder();
        topology.stream("jobs", Consumed.with(Serdes.ByteArray(), Serdes.ByteArray()))
                .foreach((_, _) -> {});
        var settings = new Properties();
        settings.putAll(
                Map.of(
                        "bootstrap.servers", source.servers,
                        "application.id", "idle-stream",
                        "group.protocol", "streams",
                        "commit.interval.ms", "3600000",
                        "state.dir", directory.resolve("streams").toString()));
        var streams = new KafkaStreams(topology.build(), settings);
        try {
            streams.start();
            await().atMost(TIMEOUT)
                    .failFast(() -> streams.state().hasCompletedShutdown())
                    .until(() -> streams.state() == KafkaStreams.State.RUNNING);
            assertThat(fails(target.mirror(promote))).contains("are committing: idle-stream.");
        } finally {
            streams.close(
                    CloseOptions.groupMembershipOperation(
                            CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
        }

        await().atMost(TIMEOUT).untilAsserted(() -> succeeds(target.mirror(promote)));
        assertThat(
                        target.admin
                                .listShareGroupOffsets(
                                        Map.of("workers", new ListShareGroupOffsetsSpec()))
                                .partitionsToOffsetInfo("workers")
                                .get()
                                .get(partition)
                                .startOffset())
                .isEqualTo(4);
        assertThat(
                        target.admin
                                .describeConfigs(List.of(group))
                                .all()
                                .get()
                                .get(group)
                                .get("share.isolation.level")
                                .value())
                .isEqualTo("read_committed");
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void theClientFileIsEnoughToRequestAnOAuthToken() throws Exception {
        var requests = new AtomicInteger();
        var issuer =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext(
                "/",
                exchange -> {
                    requests.incrementAndGet();
                    exchange.sendResponseHeaders(401, -1);
                    exchange.close();
                });
        issuer.start();
        try {
            Path file =
                    Files.writeString(
                            directory.resolve("oauth.properties"),
                            """
                            bootstrap.servers=%s
                            security.protocol=SASL_PLAINTEXT
                            sasl.mechanism=OAUTHBEARER
                            sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:%d/token
                            sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler
                            sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId="mirror" clientSecret="made-up";
                            """
                                    .formatted(source.servers, issuer.getAddress().getPort()));

            Program run =
                    Program.run(
                            "../taffrail",
                            "mirror",
                            "run",
                            "--dry-run",
                            "--source-config=" + file,
                            "-b",
                            target.servers);

            assertThat(fails(run)).contains("401").doesNotContain("made-up");
            assertThat(requests).hasPositiveValue();
        } finally {
            issuer.stop(0);
        }
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aGroupFollowsTheSourceUntilItHasMembersInTheTarget() throws Exception {
        var partition = new TopicPartition("moved", 0);
        source.create("moved", 1);
        source.write("moved", 10);
        for (String group : List.of("reset", "deleted", "classic", "consumer")) {
            source.commit(group, "moved", 4);
        }
        try (var mirror = new Running(connect(source), "moved")) {
            awaitCommitted("4 note", "reset", "deleted", "classic", "consumer");
            var commits = new AtomicInteger();
            await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(TIMEOUT)
                    .until(() -> {
                        // A group that replays commits again before the mirror has followed it.
                        var next = new OffsetAndMetadata(3, "commit " + commits.incrementAndGet());
                        source.admin
                                .alterConsumerGroupOffsets("reset", Map.of(partition, next))
                                .all()
                                .get();
                        return target.committed("reset").get(partition).startsWith("3 ");
                    });
            source.commit("classic", "moved", 2);
            awaitCommitted("2 note", "classic");
            try (var classic = member(target, "classic", "classic");
                    var consumer = member(target, "consumer", "consumer")) {
                source.commit("classic", "moved", 3);
                await().atMost(TIMEOUT)
                        .until(() ->
                                mirror.notes.stream()
                                        .anyMatch(note ->
                                                note.contains("has members in the target")));
                assertThat(target.committed("classic")).containsEntry(partition, "2 note");
                classic.commitSync(Map.of(partition, new OffsetAndMetadata(9)));
                consumer.commitSync(Map.of(partition, new OffsetAndMetadata(9)));
            }
        }
        source.commit("reset", "moved", 1);
        source.admin.deleteConsumerGroups(List.of("deleted")).all().get();

        String[] promote = {
            "promote", sourceConfig, "--topics=moved", "--idle=0s", "--without-acls"
        };
        try (var _ = member(source, "new-classic", "classic");
                var _ = member(source, "new-consumer", "consumer")) {
            assertThat(fails(target.mirror(promote)))
                    .contains("are committing: new-classic, new-consumer.");
        }
        List<String> notes = new CopyOnWriteArrayList<>();
        try (Connections from = connect(source);
                Connections to = connect(target)) {
            var options = new MirrorOptions(List.of("moved"), List.of(), List.of(), false);
            new Promotion(from, to, options, Run.inRealTime(Limits.of(1, 60_000, 0)), notes::add)
                    .promote(0, 2, false);
        }
        assertThat(String.join(" ", notes))
                .contains(
                        "that the source does not have: deleted.",
                        "higher than in the source: classic, consumer.");
        awaitCommitted("9 ", "classic", "consumer");
        awaitCommitted("1 note", "reset");
        awaitCommitted("4 note", "deleted");
    }

    private static void awaitCommitted(String offset, String... groups) {
        for (String group : groups) {
            await().pollDelay(Duration.ZERO)
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(target.committed(group)).containsValue(offset));
        }
    }

    /** Returns once it has read from the topic {@code moved}. */
    private static KafkaConsumer<String, String> member(
            Clients cluster, String group, String protocol) {
        var member = cluster.consumer("group.id", group, "group.protocol", protocol);
        member.subscribe(List.of("moved"));
        await().pollInSameThread()
                .atMost(TIMEOUT)
                .until(() -> !member.poll(Duration.ofMillis(50)).isEmpty());
        return member;
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aStandbyOfTaffrailStartsAtAnyOffsetAndDoesNotReuseSchemaIds() throws Exception {
        long startOffset = 7_000_000_000L;
        try (var primaryNode = startNode("primary", false);
                var standbyNode = startNode("standby", false);
                var primary = new Clients(primaryNode.bootstrapServers());
                var standby = new Clients(standbyNode.bootstrapServers())) {
            createFarTopic(primary, startOffset);
            primary.registerSchema();
            try (var _ =
                    new MirrorProcess(
                            directory, "--source", primary.servers, "-b", standby.servers)) {
                standby.awaitCopyOf(primary, "far");
                standby.awaitCopyOf(primary, "_schemas");
                assertThat(standby.describe("far"))
                        .isEqualTo(primary.describe("far"))
                        .first()
                        .asString()
                        .startsWith("0@" + startOffset);
                assertThat(
                                succeeds(
                                        TaffrailCommand.run(
                                                "schema",
                                                "get",
                                                "payments-value",
                                                "--http",
                                                standbyNode.httpUrl())))
                        .contains("Payment");
                assertThat(succeeds(standby.mirror("promote", "--force")))
                        .contains("promoted 2 topics");
                primary.write("far", 5);
                standby.write("far", 1);
                assertThat(standby.read("far")).hasSize(3);
            }
            Path schema = Files.writeString(directory.resolve("next.avsc"), "\"string\"");
            assertThat(
                            succeeds(
                                    TaffrailCommand.run(
                                            "schema",
                                            "register",
                                            "next-value",
                                            schema.toString(),
                                            "--http",
                                            standbyNode.httpUrl())))
                    .contains("10042");
            assertThat(fails(primary.mirror("run", "--source", standby.servers)))
                    .contains("Both clusters have schemas");
            assertThat(fails(primary.mirror("run", "--source", primary.servers)))
                    .contains("the same cluster");
        }
    }

    private static void createFarTopic(Clients cluster, long startOffset) throws Exception {
        cluster.create("far", 1, "mirror.in.progress", "true");
        try (Connections sockets = connect(cluster)) {
            var router = new Router(sockets, Run.inRealTime(Limits.of(1, 60_000, 0)));
            PartitionRef partition =
                    PartitionRef.allOf(router.metadata().image().topic("far")).getFirst();
            ByteBuffer gaps = ByteBuffer.allocate(1 << 20);
            new RestoredBatches(0, -1, gaps::put).fillTo(startOffset);
            new Logs(router).restore(partition, gaps.flip());
        }
        cluster.purge("far", startOffset);
        succeeds(cluster.mirror("promote", "--force"));
        cluster.write("far", 2);
    }
}
