package io.taffrail.simulation.cluster;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.read.LogView;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that each replica of a compacted partition has the latest record of each key. A tombstone
 * may have been removed together with all records that it deletes.
 */
final class CompactedRecords {

    private CompactedRecords() {}

    /** Checks the logs of all brokers, which must have converged. */
    static void check(SimWorld world, int partition) {
        for (SimBroker broker : world.brokers()) {
            SimBrokerIncarnation incarnation = broker.incarnation();
            Partitions here = incarnation == null ? null : incarnation.partitions();
            Partition found = here == null ? null : here.find(ClusterChecker.TOPIC, partition);
            PartitionView view = found == null ? null : found.view();
            if (view == null) {
                throw new Violation("broker %d has no partition %d", broker.id(), partition);
            }
            try {
                check(broker.id(), partition, view.log(), world.checker().visible(partition));
            } catch (DamagedLogException e) {
                throw new Violation("a compacted log cannot be read: %s", e);
            }
        }
    }

    private static void check(int broker, int partition, LogView log, VisibleRecords all)
            throws DamagedLogException {
        Map<Integer, Long> latest = new HashMap<>();
        for (long offset = log.logStartOffset(); offset < all.size(); offset++) {
            latest.put(Arrays.hashCode(Values.key(all.value(offset))), all.value(offset));
        }
        Map<Integer, Long> found = new HashMap<>();
        LogReading.forEach(
                log,
                log.logStartOffset(),
                all.size(),
                (offset, value, epoch) -> found.put(Arrays.hashCode(Values.key(value)), value));
        latest.forEach((key, value) -> {
            Long there = found.get(key);
            boolean isRight = there == null ? Values.isTombstone(value) : there.equals(value);
            if (!isRight) {
                throw new Violation(
                        "broker %d has %s as the latest of its key in partition %d, which is %s",
                        broker,
                        there == null ? "nothing" : Values.describe(there),
                        partition,
                        Values.describe(value));
            }
        });
    }
}
