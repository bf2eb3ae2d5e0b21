package io.taffrail.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Freezes one node's file system, as a network volume can hang, until the other nodes have
 * continued without it.
 */
final class HungDisk {

    /**
     * A controller resigns within 10 s, and a follower leaves the ISR after 10 s. The remainder is
     * for the election and a busy machine.
     */
    private static final Duration CONTINUE_WITHIN = Duration.ofSeconds(10);

    private static final int PARTITIONS = 3;
    private static final long POLL_NS = 100_000_000;

    private HungDisk() {}

    static void inject(FaultContext context, Node node) throws IOException, InterruptedException {
        RecordedTopic topic = context.load().createTopic("hung", PARTITIONS, Map.of());
        List<ProducerRecord<String, String>> records =
                context.cluster().topics().awaitLeaders(topic.name()).stream()
                        .filter(each -> context.cluster().broker(each.leader().id()) != node)
                        .map(each -> new ProducerRecord<>(topic.name(), each.partition(), "", ""))
                        .toList();
        try (var producer = topic.endpoints().producer(Map.of());
                var admin = Admin.create(topic.endpoints().kafka(Map.of()))) {
            var _ = records.stream().map(producer::send).toList();
            producer.flush();
            boolean isActive = node.isActiveController();
            context.disks().freeze(node);
            try {
                long startNs = System.nanoTime();
                var writes = records.stream().map(producer::send).toList();
                Map<String, BooleanSupplier> ends = new HashMap<>();
                ends.put(
                        "writes to the other nodes stopped",
                        () ->
                                writes.stream()
                                        .allMatch(each -> each.state() == Future.State.SUCCESS));
                if (isActive) {
                    // A controller notices the hang when it has something to write.
                    admin.createPartitions(
                            Map.of(topic.name(), NewPartitions.increaseTo(PARTITIONS + 1)));
                    ends.put(
                            "no other controller was active",
                            () ->
                                    context.cluster().nodes().stream()
                                            .anyMatch(each ->
                                                    each != node && each.isActiveController()));
                }
                await(ends, node, startNs, context.load().result());
            } finally {
                context.disks().thaw(node);
            }
        }
        context.cluster().awaitHealthy();
        topic.delete();
    }

    private static void await(
            Map<String, BooleanSupplier> ends, Node node, long startNs, CheckResult result) {
        while (!ends.isEmpty()) {
            Clients.sleep(POLL_NS);
            boolean isLate = System.nanoTime() - startNs > CONTINUE_WITHIN.toNanos();
            for (var end : List.copyOf(ends.entrySet())) {
                if (isLate || end.getValue().getAsBoolean()) {
                    String what =
                            "the disk of %s hung, and %s".formatted(node.name(), end.getKey());
                    System.err.println(
                            RecoveryChecker.checkInterruption(
                                    what, Interval.since(startNs), CONTINUE_WITHIN, result));
                    ends.remove(end.getKey());
                }
            }
        }
    }
}
