package io.taffrail.simulation.cluster;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import org.jspecify.annotations.Nullable;

/** The checker's last observation of one replica. */
final class SeenReplica {
    @Nullable Partition partition;
    @Nullable PartitionView seen;
    int incarnation;
    long durableEnd;
    long comparedUpTo;
    long previousEnd;

    /** The damaged record is below this offset. */
    long corruptBefore;

    boolean hasCorruption() {
        return comparedUpTo < corruptBefore;
    }
}
