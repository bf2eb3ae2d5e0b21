package io.taffrail.bench.conformance;

import io.taffrail.bench.conformance.TransactionSequence.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Runs sequences concurrently against one cluster, in a topic that it creates and deletes. */
final class ClusterRun {

    private static final int THREADS = 32;
    private static final Duration READ_LIMIT = Duration.ofSeconds(30);

    private ClusterRun() {}

    /**
     * Returns the steps of each seed, starting at seed 1. The last step of each has its committed
     * records.
     */
    static List<List<Step>> of(String bootstrap, int sequences)
            throws ExecutionException, InterruptedException {
        String name = "conformance-" + UUID.randomUUID();
        var partitions = List.of(new TopicPartition(name, 0), new TopicPartition(name, 1));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
                var consumer =
                        new KafkaConsumer<>(
                                Map.<String, Object>of(
                                        "bootstrap.servers",
                                        bootstrap,
                                        "isolation.level",
                                        "read_committed",
                                        "allow.auto.create.topics",
                                        "false"),
                                new StringDeserializer(),
                                new StringDeserializer());
                var threads = Executors.newFixedThreadPool(THREADS)) {
            admin.createTopics(List.of(new NewTopic(name, Optional.of(2), Optional.empty())))
                    .all()
                    .get();
            // Returns when both partitions have a leader.
            consumer.endOffsets(partitions);
            TopicDescription topic =
                    admin.describeTopics(List.of(name))
                            .allTopicNames()
                            .get()
                            .values()
                            .iterator()
                            .next();
            List<Future<List<Step>>> running = new ArrayList<>();
            for (int seed = 1; seed <= sequences; seed++) {
                long each = seed;
                running.add(threads.submit(() -> run(topic, each)));
            }
            List<List<Step>> all = new ArrayList<>();
            for (Future<List<Step>> each : running) {
                all.add(each.get());
            }
            Map<String, String> records = new HashMap<>();
            for (TopicPartition partition : partitions) {
                long end =
                        admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                                .partitionResult(partition)
                                .get()
                                .offset();
                read(consumer, partition, end, records);
            }
            for (int seed = 1; seed <= sequences; seed++) {
                all.get(seed - 1)
                        .add(new Step("records", records.getOrDefault(name + "-" + seed, "none")));
            }
            admin.deleteTopics(List.of(name)).all().get();
            return all;
        }
    }

    private static List<Step> run(TopicDescription topic, long seed) throws IOException {
        try (var connections = new Connections()) {
            return new TransactionSequence(
                            new TransactionRequests(connections, topic, topic.name() + "-" + seed),
                            seed)
                    .run();
        }
    }

    private static void read(
            KafkaConsumer<String, String> consumer,
            TopicPartition partition,
            long end,
            Map<String, String> byKey) {
        consumer.assign(List.of(partition));
        consumer.seek(partition, 0);
        long startNs = System.nanoTime();
        while (consumer.position(partition) < end) {
            if (System.nanoTime() - startNs > READ_LIMIT.toNanos()) {
                throw new IllegalStateException(
                        "a transaction hangs in %s at offset %d"
                                .formatted(partition, consumer.position(partition)));
            }
            consumer.poll(Duration.ofMillis(100))
                    .forEach(record ->
                            byKey.merge(
                                    record.key(),
                                    record.value(),
                                    (before, next) -> before + "," + next));
        }
    }
}
