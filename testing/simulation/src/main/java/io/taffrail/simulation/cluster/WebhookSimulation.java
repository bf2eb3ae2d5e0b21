package io.taffrail.simulation.cluster;

/** The {@link QueueSimulation} with a webhook as the worker of each partition. */
public final class WebhookSimulation {
    private final QueueSimulation queues;

    public WebhookSimulation(long seed) {
        queues = new QueueSimulation(seed, 1, SimWebhook::new);
    }

    public QueueSimulation.Tally run() {
        return queues.run();
    }
}
