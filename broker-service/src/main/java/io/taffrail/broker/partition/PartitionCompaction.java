package io.taffrail.broker.partition;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.broker.storage.compact.DirtyPart;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.CompactionStanding;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The compaction of one partition: what of it happens on the partition's loop, for a compactor that
 * does the rest on another thread. Any thread asks; answers come on the loop.
 */
public final class PartitionCompaction {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionCompaction.class);

    private final PartitionId id;
    private final Clock clock;
    private final LogStore store;
    private final Loop loop;
    private final PublishedView published;
    private final Supplier<@Nullable PartitionLog> log;
    private final Supplier<PartitionImage> assigned;
    private final Consumer<IOException> onUnreadable;
    private final Runnable onReplaced;

    private volatile boolean isWanted;
    private volatile @Nullable String failure;

    /** Of the dirty part of a log, what there is to do. */
    public record Due(PartitionCompaction of, DirtyPart dirty) {}

    /**
     * @param onUnreadable told of damage, which another replica may repair
     */
    PartitionCompaction(PartitionParts of, Consumer<IOException> onUnreadable) {
        this.id = of.id();
        this.clock = of.ports().clock();
        this.store = of.ports().store();
        this.loop = of.loop();
        this.published = of.published();
        this.log = of.log();
        this.assigned = of.assigned();
        this.onUnreadable = onUnreadable;
        this.onReplaced = of.onChanged();
    }

    public PartitionId id() {
        return id;
    }

    /** The topic's settings have changed. */
    void configure(LogConfig config) {
        isWanted = config.isCompacted();
    }

    /** Whether the topic is to be compacted. */
    boolean isWanted() {
        return isWanted;
    }

    /** How far the log is compacted; null while it is not open, and where the topic is not. */
    @Nullable CompactionStanding standing() {
        PartitionView view = published.view();
        return view == null || !isWanted ? null : view.log().compaction(failure);
    }

    private <T> CompletableFuture<@Nullable T> onLoop(OnLog<T> work) {
        var done = new CompletableFuture<@Nullable T>();
        loop.execute(() -> {
            PartitionLog opened = log.get();
            try {
                boolean isUsable = opened != null && opened.failure() == null;
                done.complete(isUsable ? work.on(opened) : null);
            } catch (IOException e) {
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    private interface OnLog<T> {
        @Nullable T on(PartitionLog log) throws IOException;
    }

    /** What is to be compacted by now, or null. */
    public CompletableFuture<@Nullable Due> due() {
        return onLoop(opened -> {
            DirtyPart dirty = dirty(opened);
            if (dirty == null) {
                // What could not be compacted may have been cut, or deleted by retention.
                failure = null;
                return null;
            }
            return new Due(this, dirty);
        });
    }

    private @Nullable DirtyPart dirty(PartitionLog opened) throws IOException {
        PartitionView view = published.view();
        return view == null || !opened.config().isCompacted()
                ? null
                : opened.compactions().due(view.lastStableOffset(), clock.nowMs());
    }

    /** Begins; null when there is nothing to do any more. */
    public CompletableFuture<@Nullable LogCompaction> begin(CompactionLimits limits) {
        return onLoop(opened -> {
            DirtyPart dirty = dirty(opened);
            return dirty == null
                    ? null
                    : opened.compactions()
                            .begin(
                                    dirty,
                                    areAllInSync(assigned.get()),
                                    store.reportsReplicas(),
                                    limits,
                                    clock.nowMs());
        });
    }

    /** A replica that misses a tombstone would keep what it deletes for ever. */
    private static boolean areAllInSync(PartitionImage now) {
        return now.isr().size() == now.replicas().size();
    }

    /** Puts in place what is ready; null or false when the log has changed too much for that. */
    public CompletableFuture<@Nullable Boolean> replace(LogCompaction by) {
        return onLoop(opened -> {
            boolean isDone = opened.compactions().replace(by, clock.nowMs());
            onReplaced.run();
            return isDone;
        });
    }

    /** Notes that all of it was done. */
    public CompletableFuture<@Nullable Boolean> end(LogCompaction ended) {
        return onLoop(opened -> {
            opened.compactions().end(ended, clock.nowMs());
            failure = null;
            onReplaced.run();
            return true;
        });
    }

    /** The log could not be compacted; it will be tried again. Any thread. */
    public void failed(Throwable cause) {
        String why = String.valueOf(cause.getMessage());
        if (!why.equals(failure)) {
            LOG.warn("{} cannot be compacted: {}", id, why);
        }
        failure = why;
        if (cause instanceof DamagedLogException damage) {
            onUnreadable.accept(damage);
        }
    }
}
