package io.taffrail.simulation.operator;

import io.taffrail.controller.command.ControllerCommand.ElectLeaders;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.disk.SimDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Restores the last running broker from a snapshot of the same run, which it cannot distinguish
 * from a crash. It leads with outdated logs until the other brokers return. Each partition must
 * then recover its records, or go offline if the outdated leader has accepted writes.
 *
 * @param await runs the simulation until the named condition holds
 * @param settle runs it until all replicas are in sync and agree with the model
 */
record SnapshotRestore(
        SimWorld world,
        ClusterModel model,
        SimClient client,
        Random random,
        BiConsumer<String, BooleanSupplier> await,
        Runnable settle) {

    private static final long SECOND_NS = 1_000_000_000;

    void run() {
        List<SimBroker> others = new ArrayList<>(world.brokers());
        SimBroker victim = others.remove(random.nextInt(others.size()));
        List<PartitionModel> affected = model.assignedTo(victim.id());
        if (!affected.stream().allMatch(each -> each.isCompleteWithout(victim.id()))) {
            return;
        }
        SimDisk snapshot = victim.disk().copy(new Random(random.nextLong()));
        writeTo(affected);
        settle.run();
        others.forEach(SimBroker::stop);
        await.accept(
                "brokers to stop",
                () -> others.stream().allMatch(each -> each.incarnation() == null));
        victim.kill();
        victim.mount(snapshot);

        affected.forEach(PartitionModel::abandon);
        victim.start();
        await.accept("the restored broker", victim::isServing);
        List<PartitionModel> written = affected.stream().filter(_ -> random.nextBoolean()).toList();
        writeTo(written);
        others.forEach(SimBroker::start);
        await.accept("the other brokers", () -> others.stream().allMatch(SimBroker::isServing));
        pass(3 * SECOND_NS);

        for (PartitionModel each : affected) {
            boolean hasDiverged = written.contains(each) && !each.image().hasLeader();
            if (hasDiverged) {
                var name = new PartitionName(each.topic, each.partition);
                world.controllers().propose(new ElectLeaders(true, List.of(name)), _ -> {});
            }
            await.accept(
                    "the replicas of " + each,
                    () -> each.image().isr().containsAll(each.image().replicas()));
            // Without syncs, a power loss looks the same, and the followers give way.
            if (!hasDiverged && !each.isUnsynced()) {
                each.resumeChecks();
            }
        }
        settle.run();
    }

    private void writeTo(List<PartitionModel> partitions) {
        for (int rounds = 1 + random.nextInt(4); rounds > 0; rounds--) {
            partitions.forEach(each -> client.write(each, false));
            pass(SECOND_NS / 5);
        }
    }

    private void pass(long durationNs) {
        long endNs = world.scheduler().nowNs() + durationNs;
        await.accept("time to pass", () -> world.scheduler().nowNs() >= endNs);
    }
}
