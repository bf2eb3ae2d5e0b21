package io.taffrail.simulation.cluster;

import java.util.Map;

/** Runs {@link ClusterSimulation#loseDiskOfEligibleReplica} from one seed. */
record LostDiskSimulation(long seed) {

    Map<CoveredPath, Integer> run() {
        return new ClusterSimulation(seed).loseDiskOfEligibleReplica();
    }
}
