package io.taffrail.simulation.cluster;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import org.jspecify.annotations.Nullable;

/** The checker's last observation of one replica. */
final class SeenReplica {
    @Nullable Partition partition;
    @Nullable PartitionView seen;
    int life;
    long durableEnd;
    long comparedUpTo;
    long endBefore;

    /** The damaged record is below this offset. */
    long rotBefore;

    boolean hasRot() {
        return comparedUpTo < rotBefore;
    }
}
