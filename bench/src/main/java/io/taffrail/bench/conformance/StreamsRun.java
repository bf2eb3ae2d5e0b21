package io.taffrail.bench.conformance;

import io.taffrail.bench.conformance.TransactionSequence.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.requests.FindCoordinatorResponse;

/** Prepares the topics and groups of {@link StreamsSequence}s in one cluster, and runs them. */
final class StreamsRun {
    private static final Map<String, Integer> PARTITIONS =
            Map.of("in", 4, "side", 2, "repartition", 4, "changelog", 4);

    private StreamsRun() {}

    static List<List<Step>> of(String bootstrap, int sequences)
            throws ExecutionException, InterruptedException {
        String prefix = "conformance-" + UUID.randomUUID() + "-";
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
                var threads = Executors.newFixedThreadPool(8)) {
            Map<ConfigResource, Collection<AlterConfigOp>> settings = new HashMap<>();
            for (int seed = 1; seed <= sequences; seed++) {
                // Without delays, the results do not depend on time.
                settings.put(
                        new ConfigResource(ConfigResource.Type.GROUP, prefix + seed),
                        List.of(
                                set("initial.rebalance.delay.ms", 0),
                                set("assignment.interval.ms", 0),
                                set("num.standby.replicas", seed % 4 == 0 ? 0 : 1)));
            }
            admin.incrementalAlterConfigs(settings).all().get();
            List<NewTopic> topics = new ArrayList<>();
            PARTITIONS.forEach((name, count) ->
                    topics.add(new NewTopic(prefix + name, Optional.of(count), Optional.empty())));
            admin.createTopics(topics).all().get();
            // Creates the offsets topic, or waits for the new topics' leaders.
            admin.listConsumerGroupOffsets(prefix).all().get();
            admin.listOffsets(Map.of(new TopicPartition(prefix + "in", 0), OffsetSpec.latest()))
                    .all()
                    .get();
            Node any = admin.describeCluster().nodes().get().iterator().next();
            var running =
                    IntStream.rangeClosed(1, sequences)
                            .mapToObj(seed -> threads.submit(() -> run(admin, any, prefix, seed)))
                            .toList();
            List<List<Step>> all = new ArrayList<>();
            for (var each : running) {
                all.add(each.get());
            }
            admin.deleteTopics(topics.stream().map(NewTopic::name).toList()).all().get();
            return all;
        }
    }

    private static List<Step> run(Admin admin, Node any, String prefix, int seed)
            throws IOException, ExecutionException, InterruptedException {
        // Returns when the coordinator has loaded its partition.
        admin.listConsumerGroupOffsets(prefix + seed).all().get();
        try (var connections = new Connections()) {
            var found =
                    (FindCoordinatorResponse)
                            connections.send(
                                    any, new FindCoordinatorRequestData().setKey(prefix + seed), 3);
            return new StreamsSequence(connections, found.node(), prefix, seed).run();
        }
    }

    private static AlterConfigOp set(String name, int value) {
        return new AlterConfigOp(
                new ConfigEntry("streams." + name, Integer.toString(value)),
                AlterConfigOp.OpType.SET);
    }
}
