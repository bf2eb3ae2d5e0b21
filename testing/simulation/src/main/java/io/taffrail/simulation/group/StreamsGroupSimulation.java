package io.taffrail.simulation.group;

import java.util.Map;

/**
 * A {@link GroupSimulation} whose members are stream threads, two in each process, with one
 * standby.
 */
public final class StreamsGroupSimulation {
    private final GroupSimulation group;

    public StreamsGroupSimulation(long seed) {
        group = new GroupSimulation(seed, true);
    }

    public Map<CoveredGroupPath, Integer> run() {
        return group.run();
    }
}
