package io.taffrail.bench.subscribers;

import java.util.List;

/**
 * The parameters of a trial.
 *
 * @param topic the topic to create
 * @param members the number of subscribers in the group
 * @param solos the number of subscribers without a group
 * @param perSecond the produce rate over all partitions
 * @param seconds the run time before the kill, and the minimum run time after it
 * @param killsCoordinator whether to kill the gateway that coordinates the group or the other one
 */
public record TrialPlan(
        String bootstrap,
        List<GatewayProcess> gateways,
        String topic,
        int partitions,
        int members,
        int solos,
        int perSecond,
        int seconds,
        boolean killsCoordinator) {

    public TrialPlan {
        gateways = List.copyOf(gateways);
    }
}
