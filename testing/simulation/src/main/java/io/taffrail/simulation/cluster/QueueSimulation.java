package io.taffrail.simulation.cluster;

import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A share group on three brokers under all faults of the cluster, in virtual time, from one seed. A
 * confirmed outcome is never delivered again, keys stay in order, and after healing every record is
 * processed or dead-lettered.
 */
public final class QueueSimulation {

    private static final int BROKERS = 3;
    private static final int FIRST_WORKER = 200;
    private static final long MS = 1_000_000;
    private static final long HEAL_MS_MAX = 120_000;
    private static final String DEAD_LETTERS = "dlq.orders";

    private final Random random;
    private final SimWorld world;
    private final SimFaults faults;
    private final int partitions;
    private final boolean isOrdered;
    private final boolean hasBacklogs;
    private final int deliveryLimit;
    private final List<QueueLedger> ledgers = new ArrayList<>();
    private final List<SimProducer> producers = new ArrayList<>();
    private final List<Worker> workers = new ArrayList<>();
    private final int workersPerPartition;
    private final WorkerFactory factory;

    /** A consumer of one partition's queue. */
    interface Worker {
        /** Starts to consume. */
        void fetch();

        CompletableFuture<QueueResult> describe();
    }

    interface WorkerFactory {
        Worker create(
                SimWorld world,
                SimQueues queues,
                QueueLedger ledger,
                QueueKey key,
                int address,
                Random random);
    }

    public record Tally(long records, long deadLetters, long endNs) {}

    public QueueSimulation(long seed) {
        this(seed, 3, SimWorker::new);
    }

    QueueSimulation(long seed, int workersPerPartition, WorkerFactory factory) {
        this.workersPerPartition = workersPerPartition;
        this.factory = factory;
        random = new Random(seed);
        isOrdered = seed % 2 == 0;
        hasBacklogs = seed % 8 >= 2 && seed % 8 <= 4;
        partitions = 1 + random.nextInt(2);
        deliveryLimit = 2 + random.nextInt(4);
        world =
                SimWorld.of(
                        random, BROKERS, new ClusterChecker(BROKERS, partitions, 2), seed % 5 == 4);
        faults = new SimFaults(world, new Random(random.nextLong()));
    }

    public Tally run() {
        begin();
        long endNs = world.scheduler().nowNs() + (2_000 + random.nextInt(6_000)) * MS;
        repeat(endNs, 30, () -> producers.get(random.nextInt(producers.size())).write());
        repeat(endNs, 200 + random.nextInt(2_000), faults::inject);
        await(
                "the end of the faults",
                () -> world.scheduler().nowNs() >= endNs && !faults.isAnyInProgress());
        faults.heal();
        producers.forEach(SimProducer::stop);
        await("the producers", () -> producers.stream().allMatch(SimProducer::isDone));
        IntStream.range(0, partitions).forEach(this::awaitEmpty);
        ledgers.forEach(QueueLedger::checkAllFinished);
        long laterNs = world.scheduler().nowNs() + MS;
        await("violations", () -> world.scheduler().nowNs() > laterNs);
        return new Tally(
                ledgers.stream().mapToLong(QueueLedger::size).sum(),
                ledgers.stream().mapToLong(QueueLedger::deadLetters).sum(),
                world.scheduler().nowNs());
    }

    private void awaitEmpty(int partition) {
        long untilNs = world.scheduler().nowNs() + HEAL_MS_MAX * MS;
        while (true) {
            var described = workers.get(partition).describe();
            await("the counts", described::isDone);
            QueueCounts counts = described.join().counts();
            if (counts != null && counts.startOffset() >= ledgers.get(partition).size()) {
                return;
            }
            if (world.scheduler().nowNs() > untilNs) {
                throw new Violation("partition %d does not drain: %s", partition, described.join());
            }
        }
    }

    private void begin() {
        world.controllers().propose(new CreateCluster(), _ -> {});
        world.brokers().forEach(SimBroker::start);
        await("the brokers", () -> world.brokers().stream().allMatch(SimBroker::isServing));
        var compacted =
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        "200",
                        "min.cleanable.dirty.ratio",
                        "0.01",
                        "delete.retention.ms",
                        "200");
        UUID topicId =
                create(
                        ClusterChecker.TOPIC,
                        partitions,
                        world.isCompacted() ? compacted : Map.of());
        create(QueueStateTopic.NAME, partitions, Map.of("segment.ms", "1000"));
        create(DEAD_LETTERS, 1, Map.of(ShareConfigs.DEAD_LETTER_ENABLE, "true"));
        var settings =
                new TreeMap<>(
                        Map.of(
                                ShareConfigs.OFFSET_RESET,
                                "earliest",
                                ShareConfigs.ORDERING,
                                isOrdered ? "key" : "none",
                                ShareConfigs.DELIVERY_LIMIT.key(),
                                "" + deliveryLimit,
                                ShareConfigs.RETRY_BACKOFF_MS,
                                random.nextBoolean() ? "0" : "50",
                                ShareConfigs.DEAD_LETTER_TOPIC,
                                DEAD_LETTERS,
                                ShareConfigs.DEAD_LETTER_COPY,
                                "" + random.nextBoolean()));
        settings.put(ShareConfigs.KEY_BACKLOGS, Boolean.toString(hasBacklogs));
        var group = ConfigResource.group(SimWorker.GROUP);
        world.controllers()
                .propose(
                        new AlterConfigs(
                                group,
                                settings.entrySet().stream()
                                        .map(each ->
                                                new ConfigEdit(
                                                        each.getKey(),
                                                        ConfigEdit.Operation.SET,
                                                        each.getValue()))
                                        .toList(),
                                false),
                        _ -> {});
        await(
                "the settings",
                () ->
                        world.brokers().stream()
                                .map(SimBroker::incarnation)
                                .allMatch(incarnation ->
                                        incarnation != null
                                                && !incarnation
                                                        .link()
                                                        .image()
                                                        .configs(group)
                                                        .isEmpty()));
        var queues =
                new SimQueues(
                        world,
                        letter -> ledgers.get(letter.partition()).deadLettered(letter.offset()));
        for (int p = 0; p < partitions; p++) {
            ledgers.add(new QueueLedger(world, p, isOrdered, deliveryLimit));
            producers.add(
                    new SimProducer(world, p + 1, p, true, true, new Random(random.nextLong())));
        }
        for (int i = 0; i < workersPerPartition * partitions; i++) {
            workers.add(
                    factory.create(
                            world,
                            queues,
                            ledgers.get(i % partitions),
                            new QueueKey(SimWorker.GROUP, topicId, i % partitions),
                            FIRST_WORKER + i,
                            new Random(random.nextLong())));
        }
        workers.forEach(Worker::fetch);
    }

    private UUID create(String name, int count, Map<String, String> more) {
        var settings = new TreeMap<>(more);
        settings.putAll(Map.of("min.insync.replicas", "2", "segment.bytes", "1048576"));
        world.controllers()
                .propose(new CreateTopic(name, count, BROKERS, List.of(), settings), _ -> {});
        await(name, () -> world.controllers().image().topic(name) != null);
        return Objects.requireNonNull(world.controllers().image().topic(name)).id();
    }

    private void repeat(long untilNs, long withinMs, Runnable action) {
        world.scheduler()
                .after(
                        1 + random.nextLong(withinMs * MS),
                        () -> {
                            if (world.scheduler().nowNs() < untilNs) {
                                action.run();
                                repeat(untilNs, withinMs, action);
                            }
                        });
    }

    private void await(String what, BooleanSupplier condition) {
        long untilNs = world.scheduler().nowNs() + HEAL_MS_MAX * MS;
        while (!condition.getAsBoolean()) {
            if (world.scheduler().nowNs() > untilNs) {
                throw new Violation("timed out waiting for %s: %s", what, producers);
            }
            world.scheduler().step();
            world.checker().check(world.brokers());
        }
    }

    @Override
    public String toString() {
        return "%d partitions, ordered=%s, compacted=%s, faults %s"
                .formatted(partitions, isOrdered, world.isCompacted(), faults);
    }
}
