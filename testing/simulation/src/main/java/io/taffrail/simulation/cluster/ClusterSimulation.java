package io.taffrail.simulation.cluster;

import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Simulates three brokers and the controllers' rules in virtual time, from one seed. Producers
 * write while faults are injected, and {@link ClusterChecker} checks the invariants after each
 * event. Then all faults end, and every replica must converge on all acknowledged records.
 */
public final class ClusterSimulation {

    private static final int BROKERS = 3;
    private static final long MS = 1_000_000;
    private static final long HEAL_MS_MAX = 60_000;

    private final Random random;
    private final SimScheduler scheduler;
    private final ClusterChecker checker;
    private final SimWorld world;
    private final SimFaults faults;
    private final List<SimProducer> producers = new ArrayList<>();
    private final int partitions;
    private final long faultPhaseMs;
    private final int minInSync;
    private final boolean isCompacted;
    private long events;

    public ClusterSimulation(long seed) {
        random = new Random(seed);
        isCompacted = seed % 4 == 3;
        partitions = 1 + random.nextInt(2);
        minInSync = 1 + random.nextInt(2);
        faultPhaseMs = 1_000 + random.nextInt(5_000);
        checker = new ClusterChecker(BROKERS, partitions, minInSync);
        world = SimWorld.of(random, BROKERS, checker, isCompacted);
        scheduler = world.scheduler();
        faults = new SimFaults(world, new Random(random.nextLong()));
        int writers = partitions + random.nextInt(3);
        for (int i = 1; i <= writers; i++) {
            producers.add(
                    new SimProducer(
                            world,
                            i,
                            i % partitions,
                            random.nextInt(4) > 0,
                            isCompacted,
                            new Random(random.nextLong())));
        }
    }

    /** Runs the simulation and returns how often each path was covered. */
    public Map<CoveredPath, Integer> run() {
        begin();
        long endNs = scheduler.nowNs() + faultPhaseMs * MS;
        long faultIntervalMs = 100 + random.nextInt(1_500);
        writeUntil(endNs);
        injectFaultsUntil(endNs, faultIntervalMs);
        while (scheduler.nowNs() < endNs) {
            step();
        }
        faults.heal();
        producers.forEach(SimProducer::stop);
        awaitConvergence();
        for (int p = 0; isCompacted && p < partitions; p++) {
            CompactedRecords.check(world, p);
        }
        return checker.marks();
    }

    /**
     * Runs with producers that restart their sequences, and returns how often they were rejected.
     */
    int runWithRestartedSequences() {
        producers.forEach(SimProducer::restartSequences);
        var _ = run();
        return producers.stream().mapToInt(SimProducer::rejectedRestarts).sum();
    }

    /**
     * Loses a disk while another broker is down. With {@code min.insync.replicas=2}, its replicas
     * are then electable until their broker returns. Random faults rarely lead there.
     */
    Map<CoveredPath, Integer> loseDiskOfEligibleReplica() {
        begin();
        long endNs = scheduler.nowNs() + faultPhaseMs * MS;
        writeUntil(endNs);
        await("the writes", HEAL_MS_MAX, () -> scheduler.nowNs() >= endNs);
        producers.forEach(SimProducer::stop);
        awaitConvergence();
        List<SimBroker> victims = world.brokers().subList(0, 2);
        victims.getFirst().crash();
        awaitFenced(victims.getFirst());
        victims.getLast().wipe();
        awaitFenced(victims.getLast());
        victims.forEach(SimBroker::start);
        awaitConvergence();
        return checker.marks();
    }

    private void awaitFenced(SimBroker broker) {
        await(
                "a broker to be fenced",
                HEAL_MS_MAX,
                () -> {
                    var node = world.controllers().image().node(broker.id());
                    return node != null && node.fenced();
                });
    }

    /** The number of events processed. */
    public long events() {
        return events;
    }

    /** Describes the configuration of this run. */
    @Override
    public String toString() {
        return "%d partitions%s, min.insync.replicas=%d, faults %s"
                .formatted(partitions, isCompacted ? ", compacted" : "", minInSync, faults);
    }

    private void begin() {
        world.controllers().propose(new CreateCluster(), reply -> {});
        world.brokers().forEach(SimBroker::start);
        await("brokers to register", 5_000, this::areAllActive);
        List<List<Integer>> assignment =
                IntStream.range(0, partitions)
                        .mapToObj(p ->
                                IntStream.range(0, BROKERS)
                                        .mapToObj(i -> (p + i) % BROKERS + 1)
                                        .toList())
                        .toList();
        world.controllers()
                .propose(
                        new CreateTopic(
                                ClusterChecker.TOPIC, partitions, BROKERS, assignment, settings()),
                        reply -> {});
        await(
                "the topic",
                5_000,
                () -> world.controllers().image().topic(ClusterChecker.TOPIC) != null);
    }

    private Map<String, String> settings() {
        var settings = new HashMap<String, String>();
        settings.put("min.insync.replicas", String.valueOf(minInSync));
        settings.put("segment.bytes", "1048576");
        if (isCompacted) {
            settings.put("cleanup.policy", "compact");
            settings.put("segment.ms", "200");
            settings.put("min.cleanable.dirty.ratio", "0.01");
            settings.put("delete.retention.ms", "200");
        }
        return settings;
    }

    private boolean areAllActive() {
        return world.brokers().stream()
                .allMatch(each -> {
                    var node = world.controllers().image().node(each.id());
                    return node != null && node.isActive();
                });
    }

    private void writeUntil(long untilNs) {
        if (scheduler.nowNs() < untilNs) {
            producers.get(random.nextInt(producers.size())).write();
            scheduler.after(1 + random.nextLong(40 * MS), () -> writeUntil(untilNs));
        }
    }

    private void injectFaultsUntil(long untilNs, long everyMs) {
        scheduler.after(
                1 + random.nextLong(2 * everyMs * MS),
                () -> {
                    if (scheduler.nowNs() < untilNs) {
                        faults.inject();
                        injectFaultsUntil(untilNs, everyMs);
                    }
                });
    }

    /** After the faults have ended, waits until every replica has all acknowledged records. */
    private void awaitConvergence() {
        await("the cluster to heal", HEAL_MS_MAX, this::hasConverged);
    }

    private boolean hasConverged() {
        if (!producers.stream().allMatch(SimProducer::isDone)) {
            return false;
        }
        for (int p = 0; p < partitions; p++) {
            PartitionImage agreed = world.controllers().image().partition(ClusterChecker.TOPIC, p);
            if (agreed == null || !agreed.hasLeader() || agreed.isr().size() < BROKERS) {
                return false;
            }
            if (checker.hasCorruption() || !checker.isFullyReplicated(p)) {
                return false;
            }
        }
        return true;
    }

    /** Runs until the condition holds, and fails after the timeout. */
    private void await(String what, long timeoutMs, BooleanSupplier condition) {
        long untilNs = scheduler.nowNs() + timeoutMs * MS;
        for (int i = 0; i % 50 != 0 || !condition.getAsBoolean(); i++) {
            if (scheduler.nowNs() > untilNs) {
                throw new Violation("waited %d ms in vain for %s: %s", timeoutMs, what, describe());
            }
            step();
        }
    }

    private String describe() {
        var description = new StringBuilder();
        for (int p = 0; p < partitions; p++) {
            PartitionImage agreed = world.controllers().image().partition(ClusterChecker.TOPIC, p);
            description
                    .append(
                            agreed == null
                                    ? ""
                                    : "%d: leader %d, epoch %d, ISR %s, ELR %s, "
                                            .formatted(
                                                    p,
                                                    agreed.leader(),
                                                    agreed.leaderEpoch(),
                                                    agreed.isr(),
                                                    agreed.elr()))
                    .append(checker.describe(p))
                    .append("; ");
        }
        return description.append(producers).toString();
    }

    private void step() {
        scheduler.step();
        checker.check(world.brokers());
        events++;
    }
}
