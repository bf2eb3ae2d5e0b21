package io.taffrail.broker;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.kernel.runtime.ThreadLoop;
import java.util.List;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

    private static final Logger LOG = LoggerFactory.getLogger(BrokerLoops.class);
    private static final int MAILBOX_LIMIT = 100_000;

    static BrokerLoops start(int partitionLoops, Clock clock) {
        return new BrokerLoops(
                loop("broker-link", clock),
                loop("isr-changes", clock),
                loop("schemas", clock),
                loop("checkpoints", clock),
                IntStream.range(0, partitionLoops)
                        .mapToObj(i -> loop("partitions-" + i, clock))
                        .toList());
    }

    private static Loop loop(String name, Clock clock) {
        // A task that throws leaves its state inconsistent; continuing could acknowledge invalid
        // data.
        return new ThreadLoop(
                name,
                MAILBOX_LIMIT,
                clock,
                failure -> {
                    LOG.error("unexpected error in {}; shutting down this broker", name, failure);
                    OwnProcess.exitAfterBug();
                });
    }

    void close() {
        partitions.forEach(Loop::close);
        checkpoints.close();
        schemas.close();
        isr.close();
        link.close();
    }
}
