package io.taffrail.simulation.tier;

import io.taffrail.broker.partition.Partitions;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.simulation.cluster.ClusterChecker;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;

/** Two other clusters on the same bucket: an unrelated one, and a copy that deletes its records. */
final class Neighbours {
    private static final int FIRST_NODE = 1_000;

    private final Stage stage;
    private final SimStore store;
    private final BiConsumer<SimBroker, Integer> equip;
    private final List<SimWorld> worlds = new ArrayList<>();

    /**
     * @param equip connects a broker to the store, as the given node
     */
    Neighbours(Stage stage, SimStore store, BiConsumer<SimBroker, Integer> equip) {
        this.stage = stage;
        this.store = store;
        this.equip = equip;
    }

    private SimWorld newWorld(int brokers) {
        SimWorld world =
                SimWorld.of(
                        stage.world.scheduler(),
                        stage.random,
                        brokers,
                        new ClusterChecker(brokers, 0, 1),
                        false);
        world.brokers().forEach(each -> equip.accept(each, FIRST_NODE + each.id()));
        worlds.add(world);
        return world;
    }

    /** Creates and deletes a topic with the same name. */
    void startUnrelated() {
        SimWorld world = newWorld(1);
        world.controllers().propose(new CreateCluster(), _ -> world.broker(1).start());
        var create =
                new CreateTopic(
                        TierOperator.TOPIC,
                        1,
                        1,
                        List.of(List.of(1)),
                        Map.of(TierConfigs.ENABLE, "true"));
        stage.between(1_000, 1_500, () -> world.controllers().propose(create, _ -> {}));
        stage.between(3_000, 4_000, () -> deleteTopic(world));
    }

    /** Copies the disks and the metadata now, and starts them later. */
    void startCopy() {
        MetadataImage image = stage.image();
        SimWorld world = newWorld(stage.world.brokers().size());
        world.brokers()
                .forEach(each ->
                        each.mount(
                                stage.world
                                        .broker(each.id())
                                        .disk()
                                        .copy(new Random(stage.random.nextLong()))));
        stage.between(
                1_000,
                2_000,
                () -> {
                    world.controllers().restore(image);
                    world.brokers().forEach(SimBroker::start);
                });
        for (int atMs = 3_000; atMs < 7_000; atMs += 1_000) {
            stage.between(atMs, atMs + 1_000, () -> purge(world));
        }
        stage.between(9_000, 10_000, () -> deleteTopic(world));
        stage.between(14_000, 14_001, () -> {});
    }

    private static void purge(SimWorld world) {
        for (SimBroker broker : world.brokers()) {
            SimBrokerIncarnation running = broker.incarnation();
            Partitions here = running == null ? null : running.partitions();
            if (here != null) {
                here.all()
                        .forEach(each -> {
                            var _ = each.deleteRecordsBefore(-1);
                        });
            }
        }
    }

    private static void deleteTopic(SimWorld world) {
        TopicImage topic = world.controllers().image().topic(TierOperator.TOPIC);
        if (topic != null) {
            world.controllers().propose(new DeleteTopic(topic.id()), _ -> {});
        }
    }

    /** Stops them, and deletes their marks, as the guide says. */
    void remove() {
        for (SimWorld world : worlds) {
            world.brokers().forEach(SimBroker::kill);
        }
        stage.between(
                100,
                101,
                () -> {
                    for (SimWorld world : worlds) {
                        for (NodeImage node : world.controllers().image().nodes()) {
                            store.objects()
                                    .keySet()
                                    .removeIf(
                                            key -> key.contains("_" + node.incarnationId() + "_"));
                        }
                    }
                    deleteRecordsOfCopies();
                });
    }

    /** Repeatedly, because a broker's write of such a record can arrive late. */
    private void deleteRecordsOfCopies() {
        store.objects().keySet().removeIf(key -> key.contains("/brokers/copy-detected_"));
        stage.between(1_000, 1_001, this::deleteRecordsOfCopies);
    }
}
