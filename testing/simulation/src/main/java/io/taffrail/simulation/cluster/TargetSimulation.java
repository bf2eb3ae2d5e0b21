package io.taffrail.simulation.cluster;

/** The {@link QueueSimulation} with a webhook that has a target for each key. */
public final class TargetSimulation {

    private final QueueSimulation queues;

    public TargetSimulation(long seed) {
        // These seeds have ordering per key, and backlogs.
        queues = new QueueSimulation(8 * seed + 2, 1, SimWebhook::withTargets);
    }

    public QueueSimulation.Tally run() {
        return queues.run();
    }
}
