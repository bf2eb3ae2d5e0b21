package io.taffrail.simulation.operator;

import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * All brokers lose power while records are acknowledged without a sync, and one returns after the
 * others have accepted new records. Records may be lost, but no partition may need an operator.
 *
 * @param await runs the simulation until the named condition holds
 */
record PowerLoss(
        SimWorld world,
        ClusterModel model,
        SimClient client,
        Random random,
        BiConsumer<String, BooleanSupplier> await) {

    private static final long SECOND_NS = 1_000_000_000;

    void run() {
        var deferSyncs =
                new ConfigEdit(TopicConfigs.FLUSH_MESSAGES, ConfigEdit.Operation.SET, "100000");
        for (PartitionModel each : model.existing()) {
            var topic = ConfigResource.topic(each.topic);
            world.controllers()
                    .propose(new AlterConfigs(topic, List.of(deferSyncs), false), _ -> {});
        }
        write();
        List<SimBroker> others = new ArrayList<>(world.brokers());
        SimBroker late = others.remove(random.nextInt(others.size()));
        if (random.nextBoolean()) {
            // It has a battery, and syncs everything.
            late.stop();
            await.accept("the broker to stop", () -> late.incarnation() == null);
        }
        model.existing().forEach(PartitionModel::abandon);
        world.brokers().forEach(SimBroker::crash);
        others.forEach(SimBroker::start);
        await.accept("the first brokers", () -> others.stream().allMatch(SimBroker::isServing));
        write();
        late.start();
        await.accept("the last broker", late::isServing);
        for (PartitionModel each : model.existing()) {
            await.accept(
                    "the replicas of " + each,
                    () ->
                            each.image().hasLeader()
                                    && each.image().isr().containsAll(each.image().replicas()));
        }
    }

    private void write() {
        for (int rounds = 2 + random.nextInt(8); rounds > 0; rounds--) {
            model.existing().forEach(each -> client.write(each, false));
            long endNs = world.scheduler().nowNs() + SECOND_NS / 5;
            await.accept("time to pass", () -> world.scheduler().nowNs() >= endNs);
        }
    }
}
