package io.taffrail.broker;

import io.taffrail.kernel.runtime.Loop;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The event loops that own the broker's state.
 *
 * @param link runs the controller link
 * @param isr sends ISR change proposals
 * @param schemas reads the schema registry's topic
 * @param checkpoints writes checkpoints, so that their syncs do not delay heartbeats
 * @param partitions the loops over which the partitions are distributed
 */
record BrokerLoops(Loop link, Loop isr, Loop schemas, Loop checkpoints, List<Loop> partitions) {

    static BrokerLoops start(int partitionLoops, BrokerEnvironment environment) {
        return new BrokerLoops(
                environment.newLoop("broker-link"),
                environment.newLoop("isr-changes"),
                environment.newLoop("schemas"),
                environment.newLoop("checkpoints"),
                IntStream.range(0, partitionLoops)
                        .mapToObj(i -> environment.newLoop("partitions-" + i))
                        .toList());
    }

    void close() {
        partitions.forEach(Loop::close);
        checkpoints.close();
        schemas.close();
        isr.close();
        link.close();
    }
}
