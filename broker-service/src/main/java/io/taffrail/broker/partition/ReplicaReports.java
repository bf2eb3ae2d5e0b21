package io.taffrail.broker.partition;

import io.taffrail.kernel.metadata.ReplicaReport;
import java.util.function.IntConsumer;

/** Reports the state of replicas to the controller. */
public interface ReplicaReports {

    /**
     * Sends a report once. Thread-safe.
     *
     * @param onOutcome called once, on any thread, with the partition epoch after the report, or
     *     with {@link ReplicaReport#REJECTED} if it was rejected or there was no response
     */
    void send(ReplicaReport report, IntConsumer onOutcome);
}
