package io.taffrail.systemtest.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.TaffrailCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Real, unmodified clients in groups on one node. They mostly wait, so several run concurrently.
 */
@Tag("system")
class GroupClientsTest {

    @TempDir private static Path directory;
    private static NodeProcess node;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        GroupPrograms.install();
        node = new NodeProcess(directory);
        // Members of consumer groups get their session timeout from the coordinator.
        node.start(
                "group.consumer.min.session.timeout.ms=6000",
                "group.consumer.session.timeout.ms=6000",
                "group.consumer.min.heartbeat.interval.ms=500",
                "group.consumer.heartbeat.interval.ms=500");
        admin = Admin.create(Map.of("bootstrap.servers", node.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    /** The log begins and ends with empty batches, and has one inside a transaction. */
    @ParameterizedTest
    @EnumSource(
            names = {"JAVA_CLASSIC", "KCAT", "CURRENT_CONFLUENT_CONSUMER", "KAFKA_GO", "KAFKAJS"})
    void readsAcrossErasedOffsets(GroupClient client) throws Exception {
        String topic = "erased-" + client;
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        Map<String, Object> settings = Map.of("bootstrap.servers", node.bootstrapServers());
        try (var plain =
                        new KafkaProducer<>(
                                settings, new StringSerializer(), new StringSerializer());
                var transactional =
                        new KafkaProducer<>(
                                Map.of(
                                        "bootstrap.servers",
                                        node.bootstrapServers(),
                                        "transactional.id",
                                        topic,
                                        "compression.type",
                                        "gzip"),
                                new StringSerializer(),
                                new StringSerializer());
                var member = client.start(node.bootstrapServers())) {
            plain.send(new ProducerRecord<>(topic, "gone", "-1")).get();
            transactional.initTransactions();
            transactional.beginTransaction();
            transactional.send(new ProducerRecord<>(topic, "gone", "-2")).get();
            var _ = transactional.send(new ProducerRecord<>(topic, "kept", "0"));
            var _ = transactional.send(new ProducerRecord<>(topic, "gone", "-3"));
            transactional.commitTransaction();
            plain.send(new ProducerRecord<>(topic, "kept", "1")).get();
            plain.send(new ProducerRecord<>(topic, "gone", "-4")).get();
            assertThat(
                            TaffrailCommand.run(
                                            "erase", "--key=gone", topic, "--http", node.httpUrl())
                                    .output())
                    .contains("is complete");

            member.consume(topic, topic);
            await().atMost(Duration.ofMinutes(1)).until(() -> member.hasAll(0, 2));
            plain.send(new ProducerRecord<>(topic, "gone", "2")).get();

            await().atMost(Duration.ofMinutes(1)).until(() -> member.hasAll(0, 3));
            assertThat(member.records())
                    .as(member.diagnostics())
                    .extracting(GroupProgram.Received::value)
                    .containsExactly(0, 1, 2);
            assertThat(member.records().getLast().offset()).isEqualTo(7);
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "JAVA_CLASSIC",
                "JAVA_CONSUMER",
                "CONFLUENT_PYTHON",
                "CURRENT_CONFLUENT_CONSUMER"
            })
    @Execution(ExecutionMode.CONCURRENT)
    void readsInAGroup(GroupClient client) throws Exception {
        try (var scenario = new GroupScenario(client, node.bootstrapServers(), admin)) {
            scenario.createTopic(1);
            GroupProgram first = scenario.oneMemberReadsAllInOrder();
            GroupProgram second = scenario.aSecondMemberTakesHalf(first);
            scenario.whatAKilledMemberHeldMoves(first, second);
            GroupProgram restarted = scenario.aRestartedMemberGoesOnWhereItWas(first);
            scenario.aResetGroupReplaysFromTheStart(restarted);
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "JAVA_CLASSIC",
                "JAVA_CONSUMER",
                "CONFLUENT_PYTHON",
                "CURRENT_CONFLUENT_CONSUMER"
            },
            mode = EnumSource.Mode.EXCLUDE)
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("swarm")
    @Tag("clients")
    void readsInAGroupToo(GroupClient client) throws Exception {
        readsInAGroup(client);
    }
}
