package io.taffrail.simulation.cluster;

import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Restarts the brokers of an otherwise healthy cluster under load. Without other faults, startup
 * and shutdown promise more than safety: a controlled shutdown moves all leaderships before it
 * closes its listener, and leaves nothing to recover, even if the process before it had crashed.
 */
final class RestartSimulation {

    private static final int BROKERS = 3;
    private static final int PARTITIONS = 2;
    private static final int RESTARTS = 6;
    private static final long MS = 1_000_000;

    /** Has one replica on each broker and no clients, so that only recovery reopens its logs. */
    private static final String IDLE = "idle";

    private final Random random;
    private final SimWorld world;
    private final List<SimProducer> producers = new ArrayList<>();

    RestartSimulation(long seed) {
        random = new Random(seed);
        world = SimWorld.of(random, BROKERS, new ClusterChecker(BROKERS, PARTITIONS, 2), false);
        for (int p = 0; p < PARTITIONS; p++) {
            producers.add(
                    new SimProducer(world, p + 1, p, true, false, new Random(random.nextLong())));
        }
    }

    Map<CoveredPath, Integer> run() throws IOException {
        begin();
        write();
        for (int i = 0; i < RESTARTS; i++) {
            SimBroker broker = world.broker(1 + random.nextInt(BROKERS));
            switch (random.nextInt(4)) {
                case 0 -> broker.kill();
                case 1 -> broker.crash();
                default -> stop(broker);
            }
            broker.start();
            awaitHealth();
        }
        return world.checker().marks();
    }

    private void begin() {
        world.controllers().propose(new CreateCluster(), _ -> {});
        world.brokers().forEach(SimBroker::start);
        awaitHealth();
        create(ClusterChecker.TOPIC, List.of(List.of(1, 2, 3), List.of(2, 3, 1)), 2);
        create(IDLE, List.of(List.of(1), List.of(2), List.of(3)), 1);
        awaitHealth();
        for (SimBroker broker : world.brokers()) {
            broker.incarnation().partitions().find(IDLE, broker.id() - 1).open();
        }
        awaitHealth();
    }

    private void create(String topic, List<List<Integer>> replicas, int minInSync) {
        var settings = Map.of("min.insync.replicas", String.valueOf(minInSync));
        world.controllers()
                .propose(
                        new CreateTopic(
                                topic,
                                replicas.size(),
                                replicas.getFirst().size(),
                                replicas,
                                settings),
                        _ -> {});
        await("topic " + topic, () -> image().topic(topic) != null);
    }

    private void write() {
        producers.get(random.nextInt(PARTITIONS)).write();
        world.scheduler().after(1 + random.nextLong(100 * MS), this::write);
    }

    private void stop(SimBroker broker) throws IOException {
        broker.stop();
        await(
                "the listener to close",
                () -> !world.network().listeners().containsKey(broker.address()));
        for (PartitionImage partition : image().topic(ClusterChecker.TOPIC).partitions()) {
            if (partition.leader() == broker.id()) {
                throw new Violation(
                        "broker %d closed its listener while it led partition %d",
                        broker.id(), partition.partition());
            }
        }
        await("the process to exit", () -> broker.incarnation() == null);
        LogDirectory left =
                LogDirectory.open(
                        broker.disk().copy(random),
                        SimBroker.LOG_DIRECTORY,
                        broker.id(),
                        image().clusterId(),
                        () -> new UUID(0, 1),
                        _ -> {});
        if (!left.wasClean()) {
            throw new Violation(
                    "broker %d needs recovery after a controlled shutdown", broker.id());
        }
    }

    /** Also lets the brokers receive the latest metadata, and finish their recovery. */
    private void awaitHealth() {
        await("the cluster to heal", this::isHealthy);
        long endNs = world.scheduler().nowNs() + 200 * MS;
        await("time to pass", () -> world.scheduler().nowNs() > endNs);
    }

    private boolean isHealthy() {
        return world.brokers().stream().allMatch(SimBroker::isServing)
                && image().topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(each ->
                                each.hasLeader() && each.isr().size() == each.replicas().size());
    }

    private MetadataImage image() {
        return world.controllers().image();
    }

    private void await(String what, BooleanSupplier condition) {
        long endNs = world.scheduler().nowNs() + 30_000 * MS;
        while (!condition.getAsBoolean()) {
            if (world.scheduler().nowNs() > endNs) {
                throw new Violation("waited in vain for %s", what);
            }
            world.scheduler().step();
            world.checker().check(world.brokers());
        }
    }
}
