package io.taffrail.systemtest.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.NodePackages;
import io.taffrail.systemtest.Program;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real clients, unmodified, with transactions. */
@Tag("system")
@Timeout(120)
@Tag("swarm")
@Tag("clients")
class TransactionalClientsTest {

    @BeforeAll
    static void install() {
        NodePackages.install();
    }

    @ParameterizedTest
    @EnumSource
    @Execution(ExecutionMode.CONCURRENT)
    void commitsAbortsAndFences(TransactionalClient client) throws Exception {
        String servers = Node.shared().bootstrapServers();
        String name = client.name().toLowerCase().replace('_', '-');
        String topic = name + "-payments";
        String target = name + "-copies";
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers));
                var first = client.start(servers, name)) {
            admin.createTopics(
                            List.of(
                                    new NewTopic(topic, 1, (short) 1),
                                    new NewTopic(target, 1, (short) 1)))
                    .all()
                    .get();
            first.tell("begin " + topic + " a", "open");
            assertThat(committed(servers, topic)).isEmpty();
            first.tell("commit", "committed");
            first.tell("begin " + topic + " b", "open");
            first.tell("abort", "aborted");
            first.tell("begin " + topic + " zombie", "open");

            try (var second = client.start(servers, name)) {
                second.tell("begin " + topic + " c", "open");
                second.tell("commit", "committed");
                first.tell("commit", "fenced");
                second.tell("copy " + topic + " " + name + " " + target + " 2", "copied");
            }

            assertThat(committed(servers, topic)).containsExactly("a", "c");
            assertThat(committed(servers, target)).containsExactly("a", "c");
            long copiedTo =
                    admin.listConsumerGroupOffsets(name)
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .get(new TopicPartition(topic, 0))
                            .offset();
            assertThat(copiedTo).as("behind the last record").isGreaterThanOrEqualTo(7);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a b c"})
    void librdkafkaLosesNoRecordAfterItAbortsAnUnacknowledgedBatch(String values) throws Exception {
        String servers = Node.shared().bootstrapServers();
        String topic = "lost-response-" + values.length();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        }

        Program run =
                Program.run(
                        Installed.PYTHON,
                        "target/test-classes/clients/python/lost_response.py",
                        servers,
                        topic,
                        values);

        assertThat(run.exitCode()).as("%s", run.output()).isZero();
        assertThat(String.join(" ", committed(servers, topic))).isEqualTo("first " + values);
    }

    @Test
    void librdkafkaContinuesAfterItAbortsATransactionThatHasTimedOut() throws Exception {
        String servers = Node.shared().bootstrapServers();
        String topic = "timed-out-transaction";
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        }

        Program run =
                Program.run(
                        Installed.PYTHON,
                        "target/test-classes/clients/python/timed_out.py",
                        servers,
                        topic);

        assertThat(run.exitCode()).as("%s", run.output()).isZero();
        assertThat(committed(servers, topic)).containsExactly("plain", "next");
    }

    /** The records that a {@code read_committed} consumer sees, up to the last stable offset. */
    private static List<String> committed(String servers, String topic) {
        var settings =
                Map.<String, Object>of(
                        "bootstrap.servers", servers, "isolation.level", "read_committed");
        var partition = new TopicPartition(topic, 0);
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            List<String> values = new ArrayList<>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> values.add(each.value()));
            }
            return values;
        }
    }
}
