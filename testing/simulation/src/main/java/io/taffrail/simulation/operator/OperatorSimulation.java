package io.taffrail.simulation.operator;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.simulation.cluster.ClusterChecker;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimFaults;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.disk.SimDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Simulates three or four brokers in virtual time, from one seed. A client writes while faults are
 * injected and an operator administers the cluster. After each event, the visible records of every
 * replica are compared with the model. The cluster must then recover without the operator, and
 * again after a full restart.
 */
public final class OperatorSimulation {

    private static final long MS = 1_000_000;
    private static final long HEAL_MS_MAX = 60_000;
    private static final long POLL_NS = 100 * MS;
    private static final List<Integer> TOPIC_LENGTHS = List.of(1, 1, 210, 249);

    private final Random random;
    private final SimWorld world;
    private final ClusterModel model;
    private final List<BrokerChecker> checks;
    private final Redundancy redundancy;
    private final SimFaults faults;
    private final SimClient client;
    private final Agenda agenda;
    private final Administration administration;
    private final DirectoryMistakes mistakes;
    private final Cloning cloning;
    private final List<Action> actions;
    private final List<String> topics;
    private long events;

    private boolean plansMoves;

    /** A run whose reassignments come from the rebalance planner. */
    public static OperatorSimulation withRebalances(long seed) {
        var simulation = new OperatorSimulation(seed);
        simulation.plansMoves = true;
        return simulation;
    }

    public OperatorSimulation(long seed) {
        // Random gives nearly the same first values for neighbouring seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
        int brokers = 3 + random.nextInt(2);
        world = SimWorld.of(random, brokers, new ClusterChecker(brokers + 1, 0, 1), true);
        model = new ClusterModel(world);
        checks =
                world.brokers().stream()
                        .map(each -> new BrokerChecker(world, each, model))
                        .collect(Collectors.toCollection(ArrayList::new));
        redundancy = new Redundancy(world, model, checks);
        int oneIn = 2 + random.nextInt(4);
        actions = Arrays.stream(Action.values()).filter(_ -> random.nextInt(oneIn) == 0).toList();
        faults = new SimFaults(world, newRandom(), excludedFaults(), redundancy::losePower);
        client = new SimClient(world, model, newRandom());
        agenda = new Agenda(world.scheduler(), newRandom());
        administration = new Administration(world, redundancy, agenda, newRandom());
        mistakes = new DirectoryMistakes(world, redundancy, agenda, newRandom());
        cloning = new Cloning(world, faults, agenda, newRandom());
        String name = "t".repeat(agenda.anyOf(TOPIC_LENGTHS));
        topics = random.nextInt(3) == 0 ? List.of(name, "orders") : List.of(name);
    }

    private Random newRandom() {
        return new Random(random.nextLong());
    }

    private Set<SimFaults.Kind> excludedFaults() {
        // In this simulation the operator damages disks, within the limits of Redundancy.
        Set<SimFaults.Kind> excluded = EnumSet.of(SimFaults.Kind.WIPE, SimFaults.Kind.ROT);
        if (actions.contains(Action.FLUSH_MESSAGES)) {
            // A failed disk recovers only after a power loss, which may not be allowed at that
            // time.
            excluded.add(SimFaults.Kind.DISK_FAILS);
        }
        return excluded;
    }

    /** The actions that took effect, and how often. */
    public Map<Action, Integer> run() {
        world.controllers().propose(new CreateCluster(), _ -> {});
        world.brokers().forEach(SimBroker::start);
        await("brokers to register", () -> world.brokers().stream().allMatch(SimBroker::isServing));
        topics.forEach(administration::create);
        await("the topics", () -> world.controllers().image().topics().size() == topics.size());
        runFaultPhase();
        await("the operator to finish", () -> agenda.isEmpty() && !faults.isAnyInProgress());
        settle();
        // A restart exposes errors that exist only on disk.
        List<Consumer<SimBroker>> endings =
                List.of(SimBroker::stop, SimBroker::kill, redundancy::losePower);
        world.brokers().forEach(agenda.anyOf(endings));
        settle();
        if (actions.contains(Action.OLDER_COPY)) {
            new SnapshotRestore(world, model, client, newRandom(), this::await, this::settle).run();
        }
        if (actions.contains(Action.REASSIGN)) {
            var newcomer = new SimBroker(world, world.brokers().size() + 1, SimDisk::new);
            world.brokers().add(newcomer);
            checks.add(new BrokerChecker(world, newcomer, model));
            new Joins(world, model, newRandom(), this::await).run(newcomer);
            settle();
        } else if (actions.contains(Action.FLUSH_MESSAGES)) {
            new PowerLoss(world, model, client, newRandom(), this::await).run();
        }
        return agenda.done();
    }

    private void runFaultPhase() {
        long endNs = nowNs() + (2_000 + random.nextInt(6_000)) * MS;
        int transactionsPercent = random.nextInt(3) * 10;
        repeat(
                endNs,
                20,
                () ->
                        onAnyPartition(each ->
                                client.write(each, random.nextInt(100) < transactionsPercent)));
        repeat(endNs, 100 + random.nextInt(800), this::act);
        repeat(
                endNs,
                200 + random.nextInt(3_000),
                () -> {
                    if (!cloning.isInProgress()) {
                        faults.inject();
                    }
                });
        if (actions.contains(Action.OLDER_COPY)) {
            repeat(endNs, 400, mistakes::takeCopies);
        }
        if (actions.contains(Action.DELETE_RECORDS)) {
            // Also between other actions, because the important case is a fault immediately after a
            // deletion.
            repeat(endNs, 500, () -> onAnyPartition(this::deleteRecords));
        }
        await("the faults to end", () -> nowNs() >= endNs);
    }

    private void repeat(long untilNs, long averageMs, Runnable task) {
        world.scheduler()
                .after(
                        1 + random.nextLong(2 * averageMs * MS),
                        () -> {
                            if (nowNs() < untilNs) {
                                task.run();
                                repeat(untilNs, averageMs, task);
                            }
                        });
    }

    private void onAnyPartition(Consumer<PartitionModel> task) {
        if (!model.existing().isEmpty()) {
            task.accept(agenda.anyOf(model.existing()));
        }
    }

    private void act() {
        if (actions.isEmpty() || cloning.isInProgress()) {
            return;
        }
        String topic = agenda.anyOf(topics);
        Action action = agenda.anyOf(actions);
        switch (action) {
            case RECREATE_TOPIC -> administration.recreate(topic);
            case DELETE_RECORDS -> onAnyPartition(this::deleteRecords);
            case CLEANUP_POLICY -> administration.changePolicy(topic);
            case FLUSH_MESSAGES -> administration.changeFlushMessages(topic);
            case MIN_INSYNC_REPLICAS -> administration.changeMinInSync(topic);
            case FILE_DELETE_DELAY -> administration.changeFileDeleteDelay(topic);
            case SEGMENT_MS -> administration.changeSegmentMs(topic);
            case REASSIGN ->
                    onAnyPartition(
                            plansMoves
                                    ? _ -> administration.rebalance()
                                    : administration::reassign);
            case MOVE_OFF_STOPPED_BROKER -> onAnyPartition(administration::moveOffStoppedBroker);
            case ELECT_PREFERRED_LEADERS -> administration.electPreferredLeaders();
            case CLONE -> {
                // Rarely, since it suspends everything else for seconds.
                if (random.nextInt(4) == 0) {
                    cloning.begin();
                }
            }
            default -> onAnyPartition(each -> mistakes.make(action, each));
        }
    }

    private void deleteRecords(PartitionModel partition) {
        long offset =
                random.nextInt(5) == 0
                        ? partition.endOffset()
                        : random.nextLong(partition.deletedBefore(), partition.endOffset() + 1);
        client.deleteRecords(
                partition,
                offset,
                () -> agenda.note(Action.DELETE_RECORDS, partition + " before " + offset));
    }

    private void settle() {
        faults.heal();
        await("the cluster to recover", this::hasRecovered);
        await("logs that are not assigned to be removed", this::hasNoOtherLogs);
        mistakes.checkForeignFiles();
    }

    private boolean hasRecovered() {
        model.existing().forEach(administration::electIfReplacedDiskBlocks);
        model.existing().forEach(administration::deleteIfAbandoned);
        boolean isInSync = true;
        for (BrokerChecker check : checks) {
            isInSync &= check.isInSync(PartitionModel::endOffset);
        }
        return isInSync
                && !client.hasOpenTransactions()
                && !redundancy.isAnyDamaged()
                && model.existing().stream()
                        .allMatch(
                                each -> each.image().hasLeader() && !each.image().isReassigning());
    }

    private boolean hasNoOtherLogs() {
        List<Path> known = model.all().stream().map(DirectoryMistakes::directoryOf).toList();
        for (SimBroker broker : world.brokers()) {
            List<Path> assigned =
                    model.assignedTo(broker.id()).stream()
                            .map(DirectoryMistakes::directoryOf)
                            .toList();
            if (broker.disk().allFiles().stream()
                    .filter(file -> file.toString().endsWith(".log"))
                    .map(Path::getParent)
                    .anyMatch(each -> known.contains(each) && !assigned.contains(each))) {
                return false;
            }
        }
        return true;
    }

    private void await(String what, BooleanSupplier condition) {
        long deadlineNs = nowNs() + HEAL_MS_MAX * MS;
        while (!condition.getAsBoolean()) {
            if (nowNs() > deadlineNs) {
                throw new Violation("waited %d ms for %s: %s", HEAL_MS_MAX, what, describe());
            }
            for (long untilNs = nowNs() + POLL_NS; nowNs() < untilNs; events++) {
                world.scheduler().step();
                model.follow();
                checks.forEach(BrokerChecker::check);
            }
        }
    }

    private String describe() {
        return model.existing().stream().map(this::describe).collect(Collectors.joining("; "));
    }

    private String describe(PartitionModel partition) {
        var text =
                new StringBuilder(
                        "%s has offsets %d to %d, leader %d, ISR %s, ELR %s"
                                .formatted(
                                        partition,
                                        partition.deletedBefore(),
                                        partition.endOffset(),
                                        partition.image().leader(),
                                        partition.image().isr(),
                                        partition.image().elr()));
        for (int id : partition.image().replicas()) {
            Partition replica = model.replica(id, partition);
            PartitionView view = replica == null ? null : replica.view();
            text.append(
                    view == null
                            ? ", broker %d no log".formatted(id)
                            : ", broker %d %d to %d"
                                    .formatted(
                                            id,
                                            view.log().logStartOffset(),
                                            view.log().endOffset()));
        }
        return text.toString();
    }

    private long nowNs() {
        return world.scheduler().nowNs();
    }

    /** The actions that the seed enables. */
    public List<Action> actions() {
        return actions;
    }

    public long events() {
        return events;
    }

    @Override
    public String toString() {
        return "actions %s, faults %s".formatted(actions, faults);
    }
}
