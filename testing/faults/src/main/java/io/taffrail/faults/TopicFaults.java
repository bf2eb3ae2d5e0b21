package io.taffrail.faults;

import io.taffrail.faults.FailoverHttpClient.Response;
import io.taffrail.faults.Fault.Trait;
import io.taffrail.faults.WriteOperation.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Changes to topics, clients and the set of brokers, during which the shared topic stays healthy.
 */
final class TopicFaults {

    private static final String REBALANCE = "/v3/clusters/local/rebalance";
    private static final int DEGRADED_WRITERS = 8;
    private static final long DEGRADED_PERIOD_NS = 50_000_000;
    private static final int DEGRADED_S = 4;
    private static final int JOB_BYTES = 10_000;
    private static final int PURGED_OFFSETS_REQUESTED = 20;

    private TopicFaults() {}

    static List<Fault> all() {
        return Stream.of(
                        Fault.of(
                                "add-partition",
                                "the topic, while one group has no member",
                                TopicFaults::addPartition),
                        Fault.of(
                                "purge",
                                "the topic, ahead of the slow readers",
                                TopicFaults::purge),
                        Fault.of(
                                "vanish-workers",
                                "3 queue workers, during a long poll",
                                context -> vanish(context, 3)),
                        Fault.of(
                                "vanish-many-workers",
                                "64 queue workers, during a long poll",
                                context -> vanish(context, 64)),
                        Fault.of(
                                "replace-workers",
                                "50 HTTP and WebSocket workers, 20 times",
                                context -> replaceWorkers(context, 50, 20)),
                        Fault.of(
                                "degraded-topic",
                                "another topic, below min.insync.replicas",
                                context -> degrade(context, false)),
                        Fault.of(
                                "degraded-topic-keyed",
                                "another topic, below min.insync.replicas, with keyed writes",
                                context -> degrade(context, true)),
                        Fault.of("join", "a new broker, followed by a rebalance", TopicFaults::join)
                                .with(Trait.ADDS_BROKER)
                                .oncePerLoad())
                .map(each -> each.with(Trait.SPARES_GATEWAYS))
                .toList();
    }

    private static void addPartition(FaultContext context)
            throws IOException, InterruptedException {
        RecordedLoad load = context.load();
        load.readers().soleMember().pause();
        context.sleep(1);
        load.topic().addPartition();
        load.fill(1, 0);
        load.readers().soleMember().resume();
    }

    /** Waits for the readers that keep up, so that the purge excuses none of their losses. */
    private static void purge(FaultContext context) throws IOException, InterruptedException {
        RecordedLoad load = context.load();
        Map<TopicPartition, Long> offsets = load.awaitReaders(reader -> !reader.isSlow());
        load.topic().purge(offsets);
        load.readers()
                .addReaders(
                        offsets.entrySet().stream()
                                .map(each ->
                                        each.getKey().partition()
                                                + "="
                                                + Math.max(
                                                        0,
                                                        each.getValue() - PURGED_OFFSETS_REQUESTED))
                                .collect(Collectors.joining(",", context.topic() + ":", "")));
    }

    private static void replaceWorkers(FaultContext context, int workers, int times) {
        RecordedLoad load = context.load();
        if (!load.has(Feature.QUEUE)) {
            System.err.println(
                    "no workers are replaced, because --workload does not include queue");
            return;
        }
        for (int i = 0; i < times; i++) {
            try (WorkerFleet _ = new QueueWorkers(load.topic()).startFleet(workers)) {
                context.sleep(1);
                // The workers are stopped while jobs are in flight.
                load.fill(workers, 0);
            }
        }
    }

    /** The writers pause, because a poll waits only while the queue is empty. */
    private static void vanish(FaultContext context, int workers) throws IOException {
        RecordedLoad load = context.load();
        if (!load.has(Feature.QUEUE)) {
            System.err.println("no workers vanish, because --workload does not include queue");
            return;
        }
        load.writers().pause();
        context.sleep(1);
        load.awaitReaders(reader -> reader.name().equals(QueueWorkers.NAME));
        new QueueWorkers(load.topic()).abandonPolls(workers);
        load.fill(1, JOB_BYTES);
        context.sleep(1);
        load.writers().resume();
    }

    /**
     * The topic requires all three replicas, so it is the only one that a stopped broker degrades.
     */
    private static void degrade(FaultContext context, boolean isKeyed)
            throws IOException, InterruptedException {
        RecordedLoad load = context.load();
        FaultTopicAdmin topics = context.cluster().topics();
        RecordedTopic degraded =
                load.createTopic("degraded", 1, Map.of("min.insync.replicas", "3"));
        Node replica =
                context.cluster()
                        .node(
                                "broker-"
                                        + FaultContext.any(
                                                        topics.awaitLeaders(degraded.name())
                                                                .getFirst()
                                                                .replicas(),
                                                        context.random())
                                                .id());
        var writers = new Clients();
        try {
            for (int i = 0; i < DEGRADED_WRITERS; i++) {
                String name = "degraded-" + i;
                writers.start(name, () -> post(degraded, name, isKeyed, writers));
            }
            Interval before = sleep(context);
            // A kill leaves transactions in flight that cannot end.
            context.kill(List.of(replica));
            long startNs = System.nanoTime();
            load.checkWritable();
            load.checkKeyedRate(before, sleep(context));
            load.checkWritable();
            RecoveryChecker.checkRejected(
                    degraded.history().operations(), Interval.since(startNs), load.result());
            replica.start();
            FaultCluster.await(
                    degraded.name() + " to accept writes",
                    () ->
                            degraded.history().operations().stream()
                                    .anyMatch(each ->
                                            each.outcome() == Outcome.OK
                                                    && each.startNs() > startNs));
            writers.stopAndJoin();
        } finally {
            writers.stop();
        }
        degraded.checkReadable(load.result());
        degraded.delete();
    }

    private static Interval sleep(FaultContext context) {
        long startNs = System.nanoTime();
        context.sleep(DEGRADED_S);
        return Interval.since(startNs);
    }

    private static void post(RecordedTopic topic, String client, boolean isKeyed, Clients clients) {
        String path = "/topics/" + topic.name() + "/records";
        try (var http = topic.endpoints().http()) {
            for (long number = 0; clients.proceedAfter(DEGRADED_PERIOD_NS); number++) {
                String value = client + ":" + number;
                long startNs = System.nanoTime();
                Response response =
                        isKeyed
                                ? http.send(
                                        "POST",
                                        path,
                                        value,
                                        "Content-Type",
                                        "text/plain",
                                        "Idempotency-Key",
                                        value)
                                : http.send("POST", path, value, "Content-Type", "text/plain");
                topic.history().add(response.operation(client, number, 0, startNs, false));
            }
        }
    }

    private static void join(FaultContext context) throws IOException {
        FaultCluster cluster = context.cluster();
        Node broker = cluster.addBroker();
        try (var http = cluster.endpoints().http()) {
            // A gateway that has not yet seen the broker plans without it.
            FaultCluster.await(
                    "a rebalance to assign replicas to " + broker.name(),
                    () -> {
                        http.post(REBALANCE, Map.of());
                        context.load().checkWritable();
                        return cluster.topics().hasReplicas(broker);
                    });
        }
        FaultCluster.await(
                "the rebalance to complete", () -> !cluster.topics().isReassigning(_ -> true));
    }
}
