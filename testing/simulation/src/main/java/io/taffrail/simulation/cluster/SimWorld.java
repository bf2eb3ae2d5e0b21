package io.taffrail.simulation.cluster;

import io.taffrail.simulation.disk.SimDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * The state shared by all nodes of a simulated cluster.
 *
 * @param random chooses delays; the scheduler and the network have their own generators
 * @param brokers in order of id, starting at 1
 * @param isCompacted whether a topic may be compacted, in which case brokers run a compactor
 */
public record SimWorld(
        SimScheduler scheduler,
        SimNetwork network,
        SimControllers controllers,
        Random random,
        List<SimBroker> brokers,
        ClusterChecker checker,
        boolean isCompacted) {

    /** Creates a world whose brokers are not started yet. */
    public static SimWorld of(
            Random seeds, int brokers, ClusterChecker checker, boolean isCompacted) {
        return of(
                new SimScheduler(new Random(seeds.nextLong())),
                seeds,
                brokers,
                checker,
                isCompacted);
    }

    /** Creates such a world with its own network, in the time of that scheduler. */
    public static SimWorld of(
            SimScheduler scheduler,
            Random seeds,
            int brokers,
            ClusterChecker checker,
            boolean isCompacted) {
        var network = new SimNetwork(scheduler, new Random(seeds.nextLong()));
        var world =
                new SimWorld(
                        scheduler,
                        network,
                        new SimControllers(network, new Random(seeds.nextLong()), checker::onImage),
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
