package io.taffrail.simulation.cluster;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The checker's last observation of one replica. */
final class SeenReplica {
    private @Nullable Partition partition;
    private @Nullable PartitionView seen;
    private int incarnation;
    private boolean mayBeReplaced;
    private long durableEnd;
    private long comparedUpTo;
    private long previousEnd;

    /** The damaged record is below this offset. */
    private long corruptBefore;

    boolean hasCorruption() {
        return comparedUpTo < corruptBefore;
    }

    @Nullable Partition partition() {
        return partition;
    }

    @Nullable PartitionView seen() {
        return seen;
    }

    long durableEnd() {
        return durableEnd;
    }

    long comparedUpTo() {
        return comparedUpTo;
    }

    long previousEnd() {
        return previousEnd;
    }

    void onExit() {
        partition = null;
        seen = null;
    }

    /** The broker can delete the replica, and create another. */
    void onUnassigned() {
        mayBeReplaced = true;
    }

    void onWipe() {
        durableEnd = 0;
        comparedUpTo = 0;
        previousEnd = 0;
    }

    /** The replica's view in that run of its broker, or null if its log is not open. */
    @Nullable PartitionView currentView(int ofIncarnation, Supplier<@Nullable Partition> find) {
        if (incarnation != ofIncarnation) {
            incarnation = ofIncarnation;
            onExit();
        }
        if (partition == null) {
            partition = find.get();
        } else if (mayBeReplaced && find.get() != partition) {
            onExit();
            onWipe();
        }
        return partition == null ? null : partition.view();
    }

    void observe(PartitionView view) {
        seen = view;
        durableEnd = view.log().syncedOffset();
        previousEnd = view.log().endOffset();
        comparedUpTo = Math.min(comparedUpTo, previousEnd);
    }

    /** Makes the next comparison read the damaged record again. */
    void onCorrupted(long beforeOffset) {
        corruptBefore = beforeOffset;
        comparedUpTo = 0;
    }

    void onCompared(long upTo) {
        comparedUpTo = upTo;
    }
}
