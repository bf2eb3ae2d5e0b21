package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.queue.Queues;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.simulation.cluster.ClusterChecker;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimFaults;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.transaction.SimCalls;
import io.taffrail.simulation.transaction.SimCoordinator;
import io.taffrail.simulation.transaction.SimCoordinators;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Three brokers and two gateways from one seed, and their faults. */
final class SimDeployment {
    static final long MS = 1_000_000;

    private static final int BROKERS = 3;
    private static final int GATEWAYS = 2;
    private static final int FIRST_CLIENT = 100;

    /** The cluster simulation covers lost and damaged replicas. */
    private static final Set<SimFaults.Kind> EXCLUDED =
            Set.of(SimFaults.Kind.WIPE, SimFaults.Kind.ROT);

    final SimWorld world;
    final SimScheduler scheduler;
    final SimCoordinators coordinators = new SimCoordinators();

    private final Random random;
    private final SimFaults faults;
    private final Consumer<SimGateway> onAssembled;
    private final Map<Integer, SimGateway> gateways = new TreeMap<>();

    private int nextAddress = FIRST_CLIENT;

    SimDeployment(Random random) {
        this(random, false, _ -> {});
    }

    /**
     * @param onAssembled receives each new process of a gateway
     */
    SimDeployment(Random random, boolean isCompacted, Consumer<SimGateway> onAssembled) {
        this.random = random;
        this.onAssembled = onAssembled;
        world = SimWorld.of(random, BROKERS, new ClusterChecker(BROKERS, 0, 1), isCompacted);
        scheduler = world.scheduler();
        faults = new SimFaults(world, new Random(random.nextLong()), EXCLUDED, SimBroker::crash);
    }

    void start() {
        world.controllers().propose(new CreateCluster(), _ -> {});
        world.brokers().forEach(SimBroker::start);
        for (int i = 0; i < GATEWAYS; i++) {
            var node =
                    new SimCoordinator(
                            world, SimCoordinators.FIRST_ID + i, new Random(random.nextLong()));
            coordinators.add(node);
            assemble(node);
        }
        await(
                () -> "all nodes to register",
                () ->
                        world.controllers().image().nodes().stream()
                                        .filter(NodeImage::isActive)
                                        .count()
                                == BROKERS + GATEWAYS);
        createTopic(CoordinatedTopics.TRANSACTION_STATE, 2);
    }

    private void assemble(SimCoordinator node) {
        gateways.put(node.id(), new SimGateway(world, node, new Random(random.nextLong())));
        onAssembled.accept(gateway(node.id()));
    }

    /** Kills the gateway, and starts it again. */
    void crash(int gatewayId) {
        SimCoordinator node = coordinators.all().get(gatewayId - SimCoordinators.FIRST_ID);
        node.crash();
        assemble(node);
    }

    /** Retries the request, which is rejected while brokers are down. */
    void createTopic(String name, int count) {
        var settings =
                Map.of(
                        "min.insync.replicas",
                        "2",
                        "segment.bytes",
                        "1048576",
                        "retention.ms",
                        "-1");
        createTopic(name, count, settings);
    }

    void createTopic(String name, int count, Map<String, String> settings) {
        propose(
                new CreateTopic(name, count, BROKERS, List.of(), settings),
                () -> world.controllers().image().topic(name) != null);
    }

    void addPartitions(String name, int total) {
        propose(
                new CreatePartitions(name, total, List.of()),
                () -> world.controllers().image().partition(name, total - 1) != null);
    }

    void deleteTopic(UUID topicId) {
        propose(new DeleteTopic(topicId), () -> world.controllers().image().topic(topicId) == null);
    }

    void propose(ControllerCommand command, BooleanSupplier isDone) {
        await(
                command::toString,
                () -> {
                    if (!isDone.getAsBoolean()) {
                        world.controllers().propose(command, _ -> {});
                        runFor(200);
                    }
                    return isDone.getAsBoolean();
                });
    }

    SimCalls newClient() {
        return new SimCalls(world, nextAddress++, new SimProcess(scheduler));
    }

    private SimGateway gateway(int id) {
        return Objects.requireNonNull(gateways.get(id));
    }

    SimGateway anyGateway() {
        return gateway(SimCoordinators.FIRST_ID + random.nextInt(GATEWAYS));
    }

    /** Injects faults at roughly the given interval. */
    void injectFaultsUntil(long endNs, long everyMs) {
        scheduler.after(
                1 + random.nextLong(2 * everyMs * MS),
                () -> {
                    if (scheduler.nowNs() < endNs) {
                        injectFault();
                        injectFaultsUntil(endNs, everyMs);
                    }
                });
    }

    private void injectFault() {
        SimCoordinator node = coordinators.all().get(random.nextInt(GATEWAYS));
        switch (random.nextInt(6)) {
            case 0 -> crash(node.id());
            case 1 -> {
                SimProcess process = node.incarnation().process();
                process.pause();
                scheduler.after(1 + random.nextLong(4_000 * MS), process::resume);
            }
            default -> faults.inject();
        }
    }

    /** Runs until the faults have ended, and then repairs their remaining effects. */
    void healAfter(long endNs) {
        await(
                () -> "the end of the faults",
                () -> scheduler.nowNs() > endNs && !faults.isAnyInProgress());
        faults.heal();
    }

    /** The leader's replica, if its broker is running. */
    @Nullable Partition leaderReplica(String topic, int partition) {
        PartitionImage image = world.controllers().image().partition(topic, partition);
        SimBrokerIncarnation broker =
                image != null && image.hasLeader()
                        ? world.broker(image.leader()).incarnation()
                        : null;
        Partitions all = broker == null ? null : broker.partitions();
        return all == null ? null : all.find(topic, partition);
    }

    @Nullable PartitionView leader(String topic, int partition) {
        PartitionImage image =
                Objects.requireNonNull(world.controllers().image().partition(topic, partition));
        Partition found = leaderReplica(topic, partition);
        PartitionView view = found == null ? null : found.view();
        boolean isCurrent =
                found != null && world.controllers().image().topic(found.id().topicId()) != null;
        return isCurrent
                        && view != null
                        && view.isLeader()
                        && view.leaderEpoch() == image.leaderEpoch()
                ? view
                : null;
    }

    void set(ConfigResource resource, String name, String value) {
        propose(
                new AlterConfigs(
                        resource,
                        List.of(new ConfigEdit(name, ConfigEdit.Operation.SET, value)),
                        false),
                () -> value.equals(world.controllers().image().configs(resource).get(name)));
    }

    void repeat(BooleanSupplier isRunning, long everyMs, Runnable task) {
        scheduler.after(
                1 + random.nextLong(2 * everyMs * MS),
                () -> {
                    if (isRunning.getAsBoolean()) {
                        task.run();
                        repeat(isRunning, everyMs, task);
                    }
                });
    }

    @Nullable Queues leaderQueues(String topic, int partition) {
        return world.controllers().image().partition(topic, partition)
                                instanceof PartitionImage image
                        && image.hasLeader()
                        && world.broker(image.leader()).incarnation()
                                instanceof SimBrokerIncarnation leader
                ? leader.queues()
                : null;
    }

    void runFor(long ms) {
        long untilNs = scheduler.nowNs() + ms * MS;
        while (scheduler.nowNs() < untilNs) {
            scheduler.step();
        }
    }

    void await(Supplier<String> what, BooleanSupplier isReached) {
        long untilNs = scheduler.nowNs() + 60_000 * MS;
        for (int i = 0; i % 100 != 0 || !isReached.getAsBoolean(); i++) {
            if (scheduler.nowNs() > untilNs) {
                throw new Violation("waited 60 s for %s", what.get());
            }
            scheduler.step();
        }
    }
}
