package io.taffrail.broker.partition;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.broker.storage.compact.DirtyPart;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.compact.RecordErasure;
import io.taffrail.broker.storage.compact.RecordErasure.Task;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.LogCompactionStatus;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of a partition's compaction that run on its loop; the compactor does the rest on
 * another thread. Thread-safe; results complete on the loop.
 */
public final class PartitionCompaction {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionCompaction.class);

    /** Only a very dirty log, such as one that could fill the disk, goes before an erasure. */
    private static final double ERASURE_URGENCY = 0.9;

    private final Partition partition;
    private final PartitionId id;
    private final Clock clock;
    private final LogStore store;
    private final Loop loop;

    private volatile boolean isEnabled;
    private volatile @Nullable String failure;
    private volatile @Nullable Progress progress;

    /** The share of its segments that the latest pass for an erasure has finished. */
    record Progress(long sequence, DoubleSupplier share) {}

    /**
     * A log in which the cleaner has work.
     *
     * @param urgency from 0 to 1; for a compaction, its dirty ratio
     */
    public record Due(PartitionCompaction partition, double urgency) {}

    PartitionCompaction(Partition partition) {
        this.partition = partition;
        this.id = partition.id();
        this.clock = partition.ports().clock();
        this.store = partition.ports().store();
        this.loop = partition.loop();
    }

    public PartitionId id() {
        return id;
    }

    /** Applies new topic settings. */
    void configure(LogConfig config) {
        isEnabled = config.isCompacted();
    }

    /** Whether it is worth calling {@link #due}. */
    public boolean mayBeDue() {
        return isEnabled
                || (partition.view() instanceof PartitionView view
                        && (view.log().erased().isBehind() || view.log().mayHavePurgedRecords()));
    }

    /** The share of the log that has been searched or rewritten for that erasure, from 0 to 1. */
    double progress(long sequence) {
        return progress instanceof Progress pass && pass.sequence() >= sequence
                ? pass.share().getAsDouble()
                : 0;
    }

    /** Why the last pass failed, or null. */
    @Nullable String failure() {
        return failure;
    }

    /** The compaction status; null if the log is not open or the topic is not compacted. */
    @Nullable LogCompactionStatus status() {
        PartitionView view = partition.view();
        return view == null || !isEnabled ? null : view.log().compaction(failure);
    }

    private <T> CompletableFuture<@Nullable T> onLoop(OnLog<T> work) {
        var done = new CompletableFuture<@Nullable T>();
        loop.execute(() -> {
            PartitionLog opened = partition.log();
            try {
                done.complete(opened != null && opened.failure() == null ? work.on(opened) : null);
            } catch (IOException e) {
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    private interface OnLog<T> {
        @Nullable T on(PartitionLog log) throws IOException;
    }

    /** The work that is due, or null. */
    public CompletableFuture<@Nullable Due> due() {
        return onLoop(opened -> {
            Task task = dueErasure(opened);
            DirtyPart dirty = dirty(opened);
            if (task == null && dirty == null) {
                // The part that failed to compact may have been truncated or deleted by retention.
                failure = null;
                return null;
            }
            return new Due(
                    this,
                    Math.max(
                            dirty == null ? 0 : dirty.ratio(),
                            task != null && task.sequence() > 0 ? ERASURE_URGENCY : 0));
        });
    }

    private @Nullable Task dueErasure(PartitionLog opened) throws IOException {
        int segmentCount = opened.view().segmentCount();
        Task task = opened.compactions().dueErasure(clock.nowMs());
        if (opened.view().segmentCount() != segmentCount) {
            partition.onSegmentsChanged();
        }
        return task;
    }

    private @Nullable DirtyPart dirty(PartitionLog opened) throws IOException {
        PartitionView view = partition.view();
        return view == null || !opened.config().isCompacted()
                ? null
                : opened.compactions().due(view.lastStableOffset(), clock.nowMs());
    }

    /** Starts a compaction; null if none is due any more. */
    public CompletableFuture<@Nullable LogCompaction> begin(CompactionLimits limits) {
        return onLoop(opened -> {
            if (dueErasure(opened) instanceof Task task) {
                LogCompaction begun = opened.compactions().begin(task, limits);
                if (begun.cleaning() instanceof RecordErasure pass) {
                    progress = new Progress(task.sequence(), pass.progress());
                }
                return begun;
            }
            DirtyPart dirty = dirty(opened);
            return dirty == null
                    ? null
                    : opened.compactions()
                            .begin(
                                    dirty,
                                    areAllInSync(partition.assigned()),
                                    limits,
                                    clock.nowMs());
        });
    }

    /** A replica that misses a tombstone would keep the deleted key forever. */
    private static boolean areAllInSync(PartitionImage now) {
        return now.isr().size() == now.replicas().size();
    }

    /** Swaps in the finished segments; null or false if the log has changed too much. */
    public CompletableFuture<@Nullable Boolean> replace(LogCompaction compaction) {
        return onLoop(opened -> {
            boolean isDone = opened.compactions().replace(compaction, clock.nowMs());
            partition.onSegmentsChanged();
            return isDone;
        });
    }

    /** Records that the compaction is complete. */
    public CompletableFuture<@Nullable Boolean> end(LogCompaction ended) {
        return onLoop(opened -> {
            opened.compactions().end(ended, clock.nowMs());
            failure = null;
            var _ = dueErasure(opened);
            partition.onSegmentsChanged();
            return true;
        });
    }

    /** Records a failed compaction, which will be retried. Thread-safe. */
    public void failed(Throwable cause) {
        String why =
                cause.getMessage()
                        + (cause instanceof DamagedLogException && !isEnabled
                                ? ". Unless another replica repairs it, purge the partition up to a later offset"
                                : "");
        if (!why.equals(failure)) {
            LOG.warn("{} cannot be {}: {}", id, isEnabled ? "compacted" : "rewritten", why);
        }
        failure = why;
        if (cause instanceof DamagedLogException damage) {
            partition.onUnreadable(damage);
        }
    }
}
