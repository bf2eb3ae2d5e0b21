package io.taffrail.systemtest.queues;

import static io.taffrail.systemtest.queues.QueueFixture.work;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.kafka.core.DefaultShareConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.listener.ShareKafkaMessageListenerContainer;

/** Share groups with Kafka's clients and tools. */
@Tag("system")
class ShareGroupTest {

    private static final String EARLIEST = "share.auto.offset.reset=earliest";

    @Test
    void confirmedAcknowledgementsAndCountsSurviveARestart(@TempDir Path data) throws Exception {
        try (var node = Standalone.start(Node.options(data));
                var queue = new QueueFixture(node, "jobs").create(1).set(EARLIEST)) {
            queue.produce(10, 10);
            List<Long> seen = new ArrayList<>();
            try (var consumer = queue.consumer()) {
                work(
                        consumer,
                        record -> {
                            seen.add(record.offset());
                            consumer.acknowledge(
                                    record,
                                    record.offset() == 3
                                            ? RELEASE
                                            : record.offset() == 5 ? REJECT : ACCEPT);
                        },
                        () -> seen.contains(9L));
            }
        }
        try (var node = Standalone.start(Node.options(data));
                var queue = new QueueFixture(node, "jobs");
                var consumer = queue.consumer()) {
            Map<Long, Short> counts = new HashMap<>();
            work(
                    consumer,
                    record -> {
                        counts.put(record.offset(), record.deliveryCount().orElseThrow());
                        consumer.acknowledge(record);
                    },
                    () -> !counts.isEmpty());
            assertThat(counts).containsOnlyKeys(3L);
            assertThat(counts.get(3L)).isGreaterThan((short) 1);
        }
    }

    @Test
    void workersOnOnePartitionKeepTheOrderOfEachKey() throws Exception {
        try (var queue =
                        new QueueFixture(Node.shared(), "ordered-jobs")
                                .create(1)
                                .set(EARLIEST, "share.ordering=key");
                var threads = Executors.newCachedThreadPool()) {
            queue.produce(600, 20);
            var finished = new ConcurrentLinkedQueue<Integer>();
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                workers.add(
                        threads.submit(() -> {
                            try (var consumer = queue.consumer()) {
                                work(
                                        consumer,
                                        record -> {
                                            boolean fails =
                                                    record.offset() % 7 == 0
                                                            && record.deliveryCount().orElseThrow()
                                                                    == 1;
                                            if (!fails) {
                                                finished.add(Integer.valueOf(record.value()));
                                            }
                                            consumer.acknowledge(record, fails ? RELEASE : ACCEPT);
                                        },
                                        () -> finished.size() >= 600);
                            }
                        }));
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
            assertThat(finished).hasSize(600).doesNotHaveDuplicates();
            finished.stream()
                    .collect(Collectors.groupingBy(value -> value % 20))
                    .values()
                    .forEach(ofKey -> assertThat(ofKey).isSorted());
        }
    }

    @Test
    void addedPartitionsStartAtTheirFirstRecordAndARecreatedTopicStartsAgain() throws Exception {
        try (var queue = new QueueFixture(Node.shared(), "growing-jobs").create(1)) {
            queue.admin
                    .alterShareGroupOffsets(
                            queue.name,
                            Map.of(new org.apache.kafka.common.TopicPartition(queue.name, 0), 0L))
                    .all()
                    .get();
            queue.admin
                    .createPartitions(Map.of(queue.name, NewPartitions.increaseTo(3)))
                    .all()
                    .get();
            queue.produce(30, 30);
            assertThat(queue.accept(30)).hasSize(30);
            queue.admin.deleteTopics(List.of(queue.name)).all().get();
            queue.create(1).set(EARLIEST).produce(2, 1);
            assertThat(queue.accept(2)).containsExactly("0", "1");
        }
    }

    @Test
    void readCommittedSkipsAbortedRecords() throws Exception {
        try (var queue =
                        new QueueFixture(Node.shared(), "committed-jobs")
                                .create(1)
                                .set(EARLIEST, "share.isolation.level=read_committed");
                var producer = queue.producer(Map.of("transactional.id", "committed-jobs"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(queue.name, "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(queue.name, "committed"));
            producer.commitTransaction();
            assertThat(queue.accept(1)).containsExactly("committed");
        }
    }

    @Test
    void kafkasToolDescribesResetsAndDeletesAGroup() throws Exception {
        try (var queue = new QueueFixture(Node.shared(), "tool-jobs").create(1).set(EARLIEST);
                var producer = queue.producer(Map.of("enable.idempotence", false))) {
            queue.produce(5, 1);
            queue.accept(5);
            assertThat(tool("--list")).contains("tool-jobs");
            assertThat(tool("--describe", "--group", queue.name))
                    .containsPattern("tool-jobs +0 +5 +0");
            tool(
                    "--reset-offsets",
                    "--group",
                    queue.name,
                    "--topic",
                    queue.name,
                    "--to-earliest",
                    "--execute");
            assertThat(tool("--describe", "--group", queue.name))
                    .containsPattern("tool-jobs +0 +0 +5");
            assertThat(queue.accept(5)).hasSize(5);
            assertThat(tool("--delete", "--group", queue.name)).contains("successful");
            assertThat(tool("--list")).doesNotContain("tool-jobs");
            assertThat(queue.accept(5)).hasSize(5);
            assertThatThrownBy(() ->
                            producer.send(new ProducerRecord<>("__share_group_state", "k", "v"))
                                    .get())
                    .hasCauseInstanceOf(InvalidTopicException.class);
        }
    }

    private static String tool(String... arguments) {
        return Program.kafkaTool(
                        "org.apache.kafka.tools.consumer.group.ShareGroupCommand",
                        Stream.concat(
                                        Stream.of(
                                                "--bootstrap-server",
                                                Node.shared().bootstrapServers()),
                                        Stream.of(arguments))
                                .toArray(String[]::new))
                .output();
    }

    @Test
    void springKafkaConsumesAQueue() throws Exception {
        try (var queue = new QueueFixture(Node.shared(), "spring-jobs").create(2).set(EARLIEST)) {
            queue.produce(20, 20);
            Set<String> values = ConcurrentHashMap.newKeySet();
            var properties = new ContainerProperties(queue.name);
            properties.setGroupId(queue.name);
            properties.setMessageListener(
                    (MessageListener<String, String>) record -> values.add(record.value()));
            var container =
                    new ShareKafkaMessageListenerContainer<>(
                            new DefaultShareConsumerFactory<String, String>(
                                    Map.of(
                                            "bootstrap.servers",
                                            Node.shared().bootstrapServers(),
                                            "key.deserializer",
                                            StringDeserializer.class,
                                            "value.deserializer",
                                            StringDeserializer.class)),
                            properties);
            container.start();
            try {
                await().untilAsserted(() -> assertThat(values).hasSize(20));
            } finally {
                container.stop();
            }
        }
    }

    @Test
    void aMemberNeedsReadOnTheGroupAndTheTopic(@TempDir Path data) throws Exception {
        try (var node =
                        SecuredNode.start(
                                data,
                                Map.of(
                                        "listener.security.protocol.map",
                                        "KAFKA:SASL_PLAINTEXT",
                                        "sasl.enabled.mechanisms",
                                        "SCRAM-SHA-512"),
                                _ -> {});
                var queue =
                        new QueueFixture(as(node, SecuredNode.ADMIN), "jobs")
                                .create(1)
                                .set(EARLIEST)) {
            queue.produce(1, 1);
            queue.admin
                    .alterUserScramCredentials(
                            List.of(
                                    new UserScramCredentialUpsertion(
                                            "worker",
                                            new ScramCredentialInfo(
                                                    ScramMechanism.SCRAM_SHA_512, 4096),
                                            SecuredNode.PASSWORD)))
                    .all()
                    .get();
            allow(queue, ResourceType.TOPIC, AclOperation.DESCRIBE);
            try (var worker = new QueueFixture(as(node, "worker"), "jobs")) {
                assertThatThrownBy(() -> worker.accept(1))
                        .isInstanceOf(GroupAuthorizationException.class);
                allow(queue, ResourceType.GROUP, AclOperation.READ);
                assertThatThrownBy(() -> worker.accept(1))
                        .isInstanceOf(TopicAuthorizationException.class);
                allow(queue, ResourceType.TOPIC, AclOperation.READ);
                assertThat(worker.accept(1)).containsExactly("0");
            }
        }
    }

    private static void allow(QueueFixture queue, ResourceType type, AclOperation operation)
            throws Exception {
        var acl =
                new AclBinding(
                        new ResourcePattern(type, queue.name, PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:worker", "*", operation, AclPermissionType.ALLOW));
        queue.admin.createAcls(List.of(acl)).all().get();
        await().until(() -> !queue.admin.describeAcls(acl.toFilter()).values().get().isEmpty());
    }

    private static Map<String, Object> as(Standalone node, String user) {
        return Map.of(
                "bootstrap.servers",
                node.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(user, SecuredNode.PASSWORD));
    }
}
