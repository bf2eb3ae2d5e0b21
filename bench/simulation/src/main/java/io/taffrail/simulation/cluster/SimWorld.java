package io.taffrail.simulation.cluster;

import io.taffrail.simulation.disk.SimDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * What all nodes of a simulated cluster share.
 *
 * @param random chooses delays; the scheduler and the network choose with their own
 * @param brokers by their ids, from 1
 * @param isCompacted whether a topic may be compacted, so that brokers run a compactor
 */
public record SimWorld(
        SimScheduler scheduler,
        SimNetwork network,
        SimControllers controllers,
        Random random,
        List<SimBroker> brokers,
        ClusterChecker checker,
        boolean isCompacted) {

    /** A world whose brokers are not started yet. */
    public static SimWorld of(
            Random seeds, int brokers, ClusterChecker checker, boolean isCompacted) {
        var scheduler = new SimScheduler(new Random(seeds.nextLong()));
        var world =
                new SimWorld(
                        scheduler,
                        new SimNetwork(scheduler, new Random(seeds.nextLong())),
                        new SimControllers(
                                scheduler, new Random(seeds.nextLong()), checker::onImage),
                        new Random(seeds.nextLong()),
                        new ArrayList<>(),
                        checker,
                        isCompacted);
        for (int id = 1; id <= brokers; id++) {
            world.brokers().add(new SimBroker(world, id, SimDisk::new));
        }
        return world;
    }

    public SimBroker broker(int id) {
        return brokers.get(id - 1);
    }
}
