package io.taffrail.broker.partition;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.metadata.ErasedTopic;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** A replica's part in the erasures of its topic. Thread-safe. */
public final class PartitionErasure {

    private final Partition partition;

    private volatile @Nullable String openFailure;

    /**
     * @param isErasing whether it can serve the records. One that cannot be read has a problem
     *     instead, and withholds them when it opens
     * @param progress from 0 to 1
     * @param problem why it does not advance
     */
    public record Status(
            boolean isErasing, long sizeBytes, double progress, @Nullable String problem) {}

    PartitionErasure(Partition partition) {
        this.partition = partition;
    }

    /** Opens the log for the cleaner, and deletes its retired segments without the usual delay. */
    public Status advance(long sequence, ErasedTopic.End end) {
        PartitionView view = partition.view();
        if (view == null) {
            String failure = openFailure;
            var _ = partition.open().whenComplete((_, cause) -> openFailure = describe(cause));
            return new Status(failure == null, 0, 0, failure);
        }
        partition.loop().execute(this::deleteRetired);
        long sizeBytes = view.log().sizeInBytes();
        if (view.log().erased().sequence() >= sequence) {
            return new Status(
                    false,
                    sizeBytes,
                    1,
                    mayDiverge(view, end)
                            ? partition.id()
                                    + " has records that were never committed: wait until it has a leader"
                            : null);
        }
        if (view.leaderEpoch() < 0) {
            return new Status(
                    false,
                    sizeBytes,
                    0,
                    partition.id() + " is offline: repair its disk, and restart the broker");
        }
        PartitionCompaction cleaner = partition.compacting();
        return new Status(
                true,
                sizeBytes,
                cleaner.progress(sequence),
                cleaner.failure() instanceof String why
                        ? partition.id() + " cannot be rewritten: " + why
                        : null);
    }

    /** A deposed leader can have a copy of a record beyond the end, until it truncates its log. */
    private static boolean mayDiverge(PartitionView view, ErasedTopic.End end) {
        return view.log().endOffset() > Math.max(end.offset(), view.highWatermark())
                && view.log().leaderEpochs().latest() < end.leaderEpoch();
    }

    private @Nullable String describe(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause == null
                ? null
                : "%s cannot be opened: %s".formatted(partition.id(), cause.getMessage());
    }

    private void deleteRetired() {
        if (partition.log() instanceof PartitionLog log) {
            log.deleteRetiredSoon(partition.ports().clock().nowMs());
        }
    }
}
