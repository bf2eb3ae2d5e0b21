package io.taffrail.simulation.cluster;

import io.taffrail.controller.command.ControllerCommand.ChangeErasures;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.controller.command.ControllerCommand.ReassignPartitions;
import io.taffrail.controller.command.ControllerCommand.Reassignment;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Erases keys that producers are still writing, under all cluster faults and while replicas leave
 * their brokers and return. {@link ErasedRecords} checks reads and files during the run. Afterwards
 * every erasure must complete, and every replica must have all other records.
 */
public final class ErasureSimulation {

    /** What a run can reach. */
    public enum Path {
        COMPLETED_DURING_FAULTS,
        PENDING_FOR_A_BROKER,
        WITHHELD,
        REASSIGNED,
        REPAIRED,
        DISK_FULL,
        COMPACTED
    }

    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final long MS = 1_000_000;

    private final Random random;
    private final SimScheduler scheduler;
    private final ClusterChecker checker;
    private final SimWorld world;
    private final SimFaults faults;
    private final ErasedRecords erased;
    private final List<SimProducer> producers = new ArrayList<>();
    private final Map<Path, Integer> paths = new EnumMap<>(Path.class);
    private final int partitions;
    private final int minInSync;
    private final boolean isCompacted;
    private final boolean movesReplicas;
    private long endNs;
    private long checkedCompletions;

    public ErasureSimulation(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        isCompacted = seed % 4 == 3;
        partitions = 1 + random.nextInt(2);
        minInSync = 1 + random.nextInt(2);
        checker = new ClusterChecker(BROKERS.size(), partitions, minInSync);
        world = SimWorld.of(random, BROKERS.size(), checker, true);
        scheduler = world.scheduler();
        movesReplicas = random.nextBoolean();
        // A move can drop the only other copy of a disk that has just been lost.
        faults =
                new SimFaults(
                        world,
                        new Random(random.nextLong()),
                        movesReplicas ? Set.of(SimFaults.Kind.WIPE) : Set.of(),
                        SimBroker::crash);
        erased = new ErasedRecords(world, partitions);
        for (int i = 1; i <= partitions + 1; i++) {
            producers.add(
                    new SimProducer(
                            world, i, i % partitions, i > 1, true, new Random(random.nextLong())));
        }
    }

    public Map<Path, Integer> run() {
        begin();
        endNs = scheduler.nowNs() + (4_000 + random.nextInt(10_000)) * MS;
        repeat(30, () -> producers.get(random.nextInt(producers.size())).write());
        repeat(200 + random.nextInt(1_500), faults::inject);
        repeat(500 + random.nextInt(2_000), this::erase);
        repeat(20, this::checkReads);
        repeat(1_000, () -> erased.checkFiles(random));
        if (movesReplicas) {
            repeat(1_000, this::moveReplica);
        }
        await("the faults", () -> scheduler.nowNs() >= endNs);
        mark(Path.COMPLETED_DURING_FAULTS, completions() > 0);
        faults.heal();
        producers.forEach(SimProducer::stop);
        endNs = Long.MAX_VALUE;
        repeat(20, this::checkReads);
        repeat(500, this::restoreReplicas);
        repeat(10_000, () -> world.brokers().forEach(each -> removeStrayLogs(each.disk())));
        await("the cluster to heal", this::hasConverged);
        erased.checkFiles(random);
        erased.checkOthers(isCompacted);
        mark(Path.REPAIRED, checker.marks().containsKey(CoveredPath.ROT_FOUND));
        mark(Path.DISK_FULL, faults.hasInjected(SimFaults.Kind.DISK_FULL));
        mark(Path.COMPACTED, isCompacted);
        return paths;
    }

    private void mark(Path path, boolean isReached) {
        if (isReached) {
            paths.merge(path, 1, Integer::sum);
        }
    }

    private void begin() {
        world.controllers().propose(new CreateCluster(RulesLevels.ERASURES), _ -> {});
        world.brokers().forEach(SimBroker::start);
        await("brokers to register", () -> world.brokers().stream().allMatch(SimBroker::isServing));
        var settings = new HashMap<String, String>();
        settings.put("min.insync.replicas", String.valueOf(minInSync));
        settings.put("segment.ms", random.nextBoolean() ? "3600000" : "700");
        if (isCompacted) {
            settings.putAll(
                    Map.of(
                            "cleanup.policy", "compact",
                            "min.cleanable.dirty.ratio", "0.3",
                            "delete.retention.ms", "200"));
        }
        world.controllers()
                .propose(
                        new CreateTopic(
                                ClusterChecker.TOPIC,
                                partitions,
                                BROKERS.size(),
                                Collections.nCopies(partitions, BROKERS),
                                settings),
                        _ -> {});
        await("the topic", () -> world.controllers().image().topic(ClusterChecker.TOPIC) != null);
    }

    private TopicImage topic() {
        return Objects.requireNonNull(world.controllers().image().topic(ClusterChecker.TOPIC));
    }

    private void repeat(long everyMs, Runnable action) {
        long untilNs = endNs;
        scheduler.after(
                1 + random.nextLong(2 * everyMs * MS),
                () -> {
                    if (scheduler.nowNs() < untilNs) {
                        action.run();
                        repeat(everyMs, action);
                    }
                });
    }

    /** Takes each partition's latest key, which is written again, and some earlier ones. */
    private void erase() {
        List<byte[]> keys = new ArrayList<>();
        List<ErasedTopic.End> ends = new ArrayList<>();
        for (int p = 0; p < partitions; p++) {
            VisibleRecords all = checker.visible(p);
            if (all.size() > 0) {
                keys.add(Values.key(all.value(all.size() - 1)));
                random.ints(3, 0, all.size()).forEach(at -> keys.add(Values.key(all.value(at))));
            }
            ends.add(new ErasedTopic.End(all.size(), all.lastLeaderEpoch()));
        }
        Set<Long> values = new HashSet<>();
        for (int p = 0; p < partitions; p++) {
            VisibleRecords all = checker.visible(p);
            IntStream.range(0, all.size())
                    .mapToLong(all::value)
                    .filter(each ->
                            keys.stream().anyMatch(key -> Arrays.equals(key, Values.key(each))))
                    .forEach(values::add);
        }
        var id = new UUID(random.nextLong(), random.nextLong());
        erased.onRequested(id, values);
        var part = new ErasedTopic(topic().id(), topic().name(), KeyDigests.of(keys), ends);
        var request = new ErasureRequest(id, "User:operator", keys.size(), List.of(part));
        world.controllers().propose(new ChangeErasures(List.of(request), List.of()), _ -> {});
    }

    private void checkReads() {
        mark(Path.WITHHELD, erased.checkReads());
        for (Erasure each : world.controllers().image().erasures().all()) {
            mark(
                    Path.PENDING_FOR_A_BROKER,
                    each.progress().isHidden()
                            && each.progress().pending().stream()
                                    .anyMatch(report ->
                                            !world.broker(report.brokerId()).isServing()));
        }
    }

    private long completions() {
        return world.controllers().image().erasures().all().stream()
                .filter(each -> each.progress().isComplete())
                .count();
    }

    private void moveReplica() {
        var target = new ArrayList<>(BROKERS);
        Collections.shuffle(target, random);
        PartitionImage partition = topic().partitions().get(random.nextInt(partitions));
        // A damaged copy needs the others.
        if (!checker.hasCorruption()) {
            mark(Path.REASSIGNED, true);
            assign(partition, target.subList(0, 2 + random.nextInt(2)));
        }
    }

    private void restoreReplicas() {
        topic().partitions().stream()
                .filter(each ->
                        each.replicas().size() < BROKERS.size()
                                || !each.removingReplicas().isEmpty())
                .forEach(each -> assign(each, BROKERS));
    }

    /** As the erasure's result advises. A replica that was moved during a crash leaves one. */
    private static void removeStrayLogs(SimDisk disk) {
        try {
            for (var file : disk.allFiles()) {
                if (file.toString().contains("-stray/")) {
                    disk.delete(file);
                    disk.syncDirectory(file.resolveSibling(""));
                }
            }
        } catch (IOException e) {
            // The disk has failed, or is full.
        }
    }

    private void assign(PartitionImage partition, List<Integer> replicas) {
        var move =
                new Reassignment(
                        new PartitionName(topic().name(), partition.partition()), replicas);
        world.controllers().propose(new ReassignPartitions(true, List.of(move)), _ -> {});
    }

    private boolean hasConverged() {
        return producers.stream().allMatch(SimProducer::isDone)
                && completions() == world.controllers().image().erasures().all().size()
                && !checker.hasCorruption()
                && topic().partitions().stream()
                        .allMatch(each ->
                                each.isr().size() == BROKERS.size()
                                        && each.removingReplicas().isEmpty()
                                        && checker.isFullyReplicated(each.partition()));
    }

    private void await(String what, BooleanSupplier condition) {
        long untilNs = scheduler.nowNs() + 90_000 * MS;
        for (int i = 0; i % 50 != 0 || !condition.getAsBoolean(); i++) {
            if (scheduler.nowNs() > untilNs) {
                throw new Violation(
                        "waited in vain for %s: %s; %s",
                        what,
                        IntStream.range(0, partitions).mapToObj(checker::describe).toList(),
                        world.controllers().image().erasures().all().stream()
                                .flatMap(each -> each.progress().pending().stream())
                                .toList());
            }
            scheduler.step();
            checker.check(world.brokers());
            if (i % 20 == 0 && completions() > checkedCompletions) {
                checkedCompletions = completions();
                erased.checkFiles(random);
            }
        }
    }
}
