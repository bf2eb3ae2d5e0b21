package io.taffrail.simulation.operator;

import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.controller.command.ControllerCommand.ReassignPartitions;
import io.taffrail.controller.command.ControllerCommand.Reassignment;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimControllers;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.disk.SimDisk;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Adds a node whose settings would delete records. Its first attempts fail before its controller
 * becomes a voter, and must leave no state behind. It then receives the only replica of every
 * partition.
 *
 * @param await runs the simulation until the named condition holds
 */
record Joins(
        SimWorld world,
        ClusterModel model,
        Random random,
        BiConsumer<String, BooleanSupplier> await) {

    private static final long SECOND_NS = 1_000_000_000;

    void run(SimBroker newcomer) {
        var member = new JoinedNode(newcomer.id(), "sim", 9094);
        var reservation =
                new ConfigEdit(
                        RebalanceConfigs.MEMBERS, ConfigEdit.Operation.APPEND, member.encode());
        SimControllers controllers = world.controllers();
        controllers.propose(
                new AlterConfigs(ConfigResource.ALL_BROKERS, List.of(reservation), false), _ -> {});
        await.accept("an id", () -> JoinedNode.all(controllers.image()).contains(member));
        newcomer.configure(
                Map.of(random.nextBoolean() ? "log.retention.ms" : "log.retention.bytes", "1"));
        for (int failures = random.nextInt(3); failures > 0; failures--) {
            newcomer.start();
            pass(random.nextLong(SECOND_NS));
            newcomer.kill();
            newcomer.mount(new SimDisk(new Random(random.nextLong())));
            if (JoinedNode.reservedAt(controllers.image(), member.host(), member.port())
                    .isEmpty()) {
                throw new Violation(
                        "a failed join has left broker %d in the cluster", newcomer.id());
            }
        }
        controllers.addVoter(member);
        newcomer.start();
        await.accept("the new broker", newcomer::isServing);
        List<Integer> target = List.of(newcomer.id());
        controllers.propose(
                new ReassignPartitions(
                        true,
                        model.existing().stream()
                                .map(each ->
                                        new Reassignment(
                                                new PartitionName(each.topic, each.partition),
                                                target))
                                .toList()),
                _ -> {});
        await.accept(
                "the moves",
                () ->
                        model.existing().stream()
                                .allMatch(each -> each.image().replicas().equals(target)));
        // Retention runs every two seconds.
        pass(3 * SECOND_NS);
    }

    private void pass(long durationNs) {
        long endNs = world.scheduler().nowNs() + durationNs;
        await.accept("time to pass", () -> world.scheduler().nowNs() >= endNs);
    }
}
