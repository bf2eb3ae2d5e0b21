package io.taffrail.simulation.operator;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.operator.LogEntry.Kind;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares what consumers can read from one replica, in one process, with the model. */
final class ReplicaChecker {

    private final int brokerId;
    private final Partition replica;
    private final PartitionModel model;

    /** The offsets at which the replica had an entry when they were last read. */
    private final BitSet present = new BitSet();

    private @Nullable PartitionView seen;
    private long checkedUpTo;

    ReplicaChecker(int brokerId, Partition replica, PartitionModel model) {
        this.brokerId = brokerId;
        this.replica = replica;
        this.model = model;
    }

    PartitionModel model() {
        return model;
    }

    boolean hasChanged() {
        return replica.view() != seen;
    }

    /** Makes the next check read the whole log. */
    void forget() {
        checkedUpTo = 0;
    }

    /**
     * @param mayCompact whether the policy in this broker's image includes {@code compact}
     * @param mayBeDamaged whether the operator has damaged a log of this broker
     * @return whether the replica is serving and all its visible records are readable
     */
    boolean check(boolean mayCompact, boolean mayBeDamaged) {
        PartitionView before = seen;
        PartitionView view = replica.view();
        seen = view;
        if (view == null || view.leaderEpoch() < 0 || !model.isChecked()) {
            return false;
        }
        if (before == null || isRewritten(before, view)) {
            forget();
        }
        checkOffsets(view);
        try {
            if (view.isLeader()) {
                LogEntry.read(view, model.endOffset()).forEach(model::commit);
            }
            // A repair copies batches that another replica has compacted.
            checkEntries(view, mayCompact || mayBeDamaged);
            return true;
        } catch (IOException e) {
            if (!(mayBeDamaged && e instanceof DamagedLogException)) {
                throw violation("%s", String.valueOf(e.getMessage()));
            }
            replica.onUnreadable(e);
            return false;
        }
    }

    private static boolean isRewritten(PartitionView before, PartitionView now) {
        return now.leaderEpoch() != before.leaderEpoch()
                || now.highWatermark() < before.highWatermark()
                || now.log().sizeInBytes() < before.log().sizeInBytes();
    }

    private void checkOffsets(PartitionView view) {
        long start = view.log().logStartOffset();
        if (start > model.deletableBefore()) {
            throw violation(
                    "starts at %d, and only records before %d were deleted",
                    start, model.deletableBefore());
        }
        if (!view.isLeader() && view.highWatermark() > model.endOffset()) {
            throw violation(
                    "follows with high watermark %d, and no leader has committed more than %d",
                    view.highWatermark(), model.endOffset());
        }
        // A deposed leader may be behind, like a follower.
        if (!view.isLeader() || !model.onLeaderSeen(view.leaderEpoch())) {
            return;
        }

        long end = view.isHighWatermarkCurrent() ? view.highWatermark() : view.log().endOffset();
        if (end < model.endOffset()) {
            throw violation("leads with %d of %d committed records", end, model.endOffset());
        }
        if (start < model.deletedBefore()) {
            throw violation(
                    "leads with start offset %d, and records before %d were deleted",
                    start, model.deletedBefore());
        }
    }

    private void checkEntries(PartitionView view, boolean mayCompact) throws IOException {
        int start = (int) view.log().logStartOffset();
        int from = (int) Math.max(start, checkedUpTo);
        int end = (int) view.highWatermark();
        List<LogEntry> entries = LogEntry.read(view, from);
        var had = (BitSet) present.clone();
        present.clear(0, start);
        present.clear(from, Integer.MAX_VALUE);
        for (LogEntry entry : entries) {
            if (!entry.equals(model.at(entry.offset()))) {
                throw violation("has %s in place of %s", entry, model.at(entry.offset()));
            }
            present.set((int) entry.offset());
        }
        for (int gap = present.nextClearBit(from); gap < end; gap = present.nextClearBit(gap + 1)) {
            if (had.get(gap) && !mayCompact) {
                throw violation("compacted %s against cleanup.policy", model.at(gap));
            }
            checkCompacted(model.at(gap));
        }
        // Only below the last stable offset can the check tell whether an aborted record is hidden.
        checkedUpTo = view.lastStableOffset();
    }

    private void checkCompacted(LogEntry missing) {
        boolean isLatest =
                missing.kind() == Kind.RECORD && model.withKeyOf(missing).getLast().equals(missing);
        if (!model.wasCompactable() || isLatest && !missing.isTombstone()) {
            throw violation("has lost %s", missing);
        }
        for (LogEntry older : isLatest ? model.withKeyOf(missing) : List.<LogEntry>of()) {
            if (present.get((int) older.offset())) {
                throw violation("has %s without its tombstone, %s", older, missing);
            }
        }
    }

    private Violation violation(String message, Object... values) {
        return new Violation("broker %d, %s: %s", brokerId, model, message.formatted(values));
    }
}
