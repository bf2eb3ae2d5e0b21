package io.taffrail.simulation.cluster;

/** Runs {@link ClusterSimulation#runWithRestartedSequences} from one seed. */
record RestartedSequenceSimulation(long seed) {

    int run() {
        return new ClusterSimulation(seed).runWithRestartedSequences();
    }
}
