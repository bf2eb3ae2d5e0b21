package io.taffrail.broker.partition;

import io.taffrail.broker.replication.LeaderState;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * DeleteRecords requests that wait until the leader and its in-sync followers have the new log
 * start offset on disk (KIP-107). The listener limits their number. Confined to the partition's
 * loop.
 */
final class PendingDeletions {

    static final long DEFAULT_TIMEOUT_MS = 30_000;

    private final PartitionId id;
    private final Loop loop;
    private final Supplier<@Nullable PartitionView> views;

    /** In offset order, because a leader's log start offset never decreases. */
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    private record Waiting(
            long startOffset, Loop.Timer timer, CompletableFuture<RecordsDeleted> done) {}

    PendingDeletions(PartitionId id, Loop loop, Supplier<@Nullable PartitionView> views) {
        this.views = views;
        this.id = id;
        this.loop = loop;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * Has the controller store the start offset of a tiered partition, or rejects the request.
     *
     * @param retry continues the request afterwards, on the loop
     */
    void commitFirst(
            LeaderState state,
            PartitionLog log,
            long offset,
            long timeoutMs,
            Supplier<CompletableFuture<Void>> commit,
            Runnable retry,
            CompletableFuture<RecordsDeleted> done) {
        Rejection rejection = rejection(state, log, offset);
        if (rejection != null) {
            done.complete(new RecordsDeleted.Failed(rejection));
            return;
        }
        long waitMs = timeoutMs > 0 ? timeoutMs : DEFAULT_TIMEOUT_MS;
        Loop.Timer timer =
                loop.schedule(waitMs, () -> done.complete(timedOut("controller", waitMs)));
        var _ =
                commit.get()
                        .thenRunAsync(
                                () -> {
                                    timer.cancel();
                                    retry.run();
                                },
                                loop::execute);
    }

    /**
     * Moves the log start offset, or rejects the request.
     *
     * @param offset at most the high watermark
     * @return whether the request now waits
     */
    boolean begin(
            LeaderState state,
            PartitionLog log,
            long offset,
            long timeoutMs,
            CompletableFuture<RecordsDeleted> done) {
        Rejection rejection = rejection(state, log, offset);
        if (rejection != null) {
            done.complete(new RecordsDeleted.Failed(rejection));
            return false;
        }
        log.deleteRecordsBefore(offset);
        // In Kafka a request without a timeout succeeds when there is no follower to wait for.
        long waitMs =
                timeoutMs > 0 || state.hasFollowers() ? Math.max(0, timeoutMs) : DEFAULT_TIMEOUT_MS;
        Loop.Timer timer = loop.schedule(waitMs, () -> expire(done, waitMs));
        waiting.add(new Waiting(log.view().logStartOffset(), timer, done));
        return true;
    }

    private @Nullable Rejection rejection(LeaderState state, PartitionLog log, long offset) {
        if (log.config().isCompacted() && !log.config().isDeleted() && !log.config().isCopy()) {
            return new Rejection(
                    ErrorCode.POLICY_VIOLATION,
                    ("cannot delete records of %s by offset, because its cleanup.policy is compact: write a"
                                    + " tombstone for each key, or add delete to the policy")
                            .formatted(id));
        }
        if (offset < 0 || offset > state.highWatermark()) {
            return new Rejection(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "offset %d of %s is outside the range 0 to its high watermark %d"
                            .formatted(offset, id, state.highWatermark()));
        }
        if (!state.hasMinIsr()) {
            return new Rejection(
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    ("%s has %d in-sync replicas, but deleting records requires %d (min.insync.replicas): retry"
                                    + " when more replicas are in sync")
                            .formatted(id, state.isr().size(), state.effectiveMinIsr()));
        }
        return null;
    }

    /** Completes the requests whose offset is on disk on all required replicas. */
    void acknowledge(LeaderState state, PartitionLog log) {
        while (!waiting.isEmpty()) {
            long offset = waiting.element().startOffset();
            if (log.syncedStartOffset() < offset || !state.isLogStartOffsetReplicated(offset)) {
                return;
            }
            PartitionView view = views.get();
            completeFirst(
                    new RecordsDeleted.Done(
                            view == null ? offset : Math.min(offset, view.startOffset())));
        }
    }

    void failAll(Rejection reason) {
        while (!waiting.isEmpty()) {
            completeFirst(new RecordsDeleted.Failed(reason));
        }
    }

    private void completeFirst(RecordsDeleted outcome) {
        Waiting first = waiting.remove();
        first.timer().cancel();
        first.done().complete(outcome);
    }

    private void expire(CompletableFuture<RecordsDeleted> done, long waitMs) {
        waiting.removeIf(each -> each.done() == done);
        done.complete(timedOut("in-sync replicas", waitMs));
    }

    private RecordsDeleted timedOut(String who, long waitMs) {
        return new RecordsDeleted.Failed(
                new Rejection(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "the %s of %s did not store its new log start offset within %d ms: retry the request"
                                .formatted(who, id, waitMs)));
    }
}
