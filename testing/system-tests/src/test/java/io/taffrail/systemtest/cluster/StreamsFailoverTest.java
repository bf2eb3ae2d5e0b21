package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A windowed join on three instances with a standby is exact after one of them and the node of
 * their coordinator are killed, with TLS, passwords and ACLs.
 */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("transactions")
class StreamsFailoverTest {
    private static final ConditionFactory EVENTUALLY =
            await().pollInSameThread().atMost(Duration.ofMinutes(3));

    /** A payment follows its order after this many others, so each failure separates some pairs. */
    private static final int UNPAID = 100;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final List<String> results = new ArrayList<>();
    private int ordered;

    @Test
    void everyOrderIsJoinedWithItsPaymentOnce() throws Exception {
        var settings =
                Map.of(
                        "KAFKA_GROUP_STREAMS_NUM_STANDBY_REPLICAS",
                        "1",
                        "KAFKA_GROUP_STREAMS_MIN_SESSION_TIMEOUT_MS",
                        "20000",
                        "KAFKA_GROUP_STREAMS_SESSION_TIMEOUT_MS",
                        "20000");
        try (var cluster = new SecuredCluster(directory, 3, settings)) {
            for (String topic : List.of("orders", "payments", "paid")) {
                cluster.run("topic create " + topic + " -p 3");
            }
            for (String topic : List.of("orders", "payments")) {
                cluster.run(
                        "acl add joiner streams --application-id pairs --output-topic paid --topic "
                                + topic);
            }
            cluster.call("PUT", "/v3/clusters/local/users/joiner", "{'password':'a-long-s3cret'}");
            joinThroughFailures(cluster, cluster.kafka("joiner", "a-long-s3cret"));
        }
        assertThat(results)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, ordered - UNPAID).mapToObj(n -> "order+" + n).toList());
    }

    private void joinThroughFailures(SecuredCluster cluster, Properties user) throws Exception {
        Properties reader = cluster.kafka();
        reader.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        try (var victim = new PaymentJoin(user, directory.resolve("a"));
                var _ = new PaymentJoin(user, directory.resolve("b"));
                var _ = new PaymentJoin(user, directory.resolve("c"));
                Admin admin = Admin.create(cluster.kafka());
                var producer =
                        new KafkaProducer<>(
                                cluster.kafka(), new StringSerializer(), new StringSerializer());
                var consumer =
                        new KafkaConsumer<>(
                                reader, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(
                    IntStream.range(0, 3).mapToObj(p -> new TopicPartition("paid", p)).toList());
            awaitStable(admin, 3);
            orderUntilCaughtUp(producer, consumer);

            victim.kill();
            orderUntilCaughtUp(producer, consumer);
            String coordinator = awaitStable(admin, 2).coordinator().host();
            orderUntilCaughtUp(producer, consumer);

            cluster.nodes.stream()
                    .filter(node -> node.host.equals(coordinator))
                    .findFirst()
                    .orElseThrow()
                    .close();
            orderUntilCaughtUp(producer, consumer);
            awaitStable(admin, 2);
            EVENTUALLY.until(() -> hasResults(consumer, ordered - UNPAID));
        }
    }

    /**
     * Keeps ordering until some of the new orders are joined in all partitions, so transactions are
     * open when it returns.
     */
    private void orderUntilCaughtUp(
            KafkaProducer<String, String> producer, KafkaConsumer<String, String> consumer) {
        int wanted = ordered + UNPAID;
        EVENTUALLY.until(() -> {
            for (int i = 0; i < 10; i++, ordered++) {
                producer.send(new ProducerRecord<>("orders", "" + ordered, "order"));
                if (ordered >= UNPAID) {
                    producer.send(
                            new ProducerRecord<>(
                                    "payments", "card-" + ordered, "" + (ordered - UNPAID)));
                }
            }
            return hasResults(consumer, wanted);
        });
    }

    private boolean hasResults(KafkaConsumer<String, String> consumer, int count) {
        consumer.poll(Duration.ofMillis(50)).forEach(record -> results.add(record.value()));
        Set<String> seen = new HashSet<>(results);
        return IntStream.range(0, count).allMatch(n -> seen.contains("order+" + n));
    }

    private static StreamsGroupDescription awaitStable(Admin admin, int members) {
        StreamsGroupDescription group =
                EVENTUALLY
                        .ignoreExceptions()
                        .until(
                                () ->
                                        admin.describeStreamsGroups(List.of(PaymentJoin.GROUP))
                                                .all()
                                                .get()
                                                .get(PaymentJoin.GROUP),
                                each ->
                                        each.groupState() == GroupState.STABLE
                                                && each.members().size() == members);
        assertThat(
                        group.members().stream()
                                .flatMap(each -> each.assignment().standbyTasks().stream())
                                .flatMap(each -> each.partitions().stream()))
                .containsExactlyInAnyOrder(0, 1, 2);
        return group;
    }
}
