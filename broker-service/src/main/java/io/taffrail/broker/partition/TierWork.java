package io.taffrail.broker.partition;

import io.taffrail.broker.partition.ReplicaRole.Leader;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.log.Retention;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.tier.IndexRecovery;
import io.taffrail.broker.tier.RemoteStorageException;
import io.taffrail.broker.tier.Sweep;
import io.taffrail.broker.tier.TierRetention;
import io.taffrail.broker.tier.Tiering;
import io.taffrail.broker.tier.Upload;
import io.taffrail.kernel.metadata.TierChange;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leader's work for a tiered partition: uploads, retention and the deletion of objects. Each job
 * is derived from the metadata and the log, so a new leader needs no handover. One job runs at a
 * time, and ends only when its commit is decided, which {@link Sweep} relies on. Confined to the
 * partition's loop.
 */
final class TierWork {
    private static final Logger LOG = LoggerFactory.getLogger(TierWork.class);
    private static final CompletableFuture<Boolean> FINISHED =
            CompletableFuture.completedFuture(false);

    private enum Job {
        RECOVERY("find the uploaded records of"),
        UPLOAD("upload"),
        RETENTION("apply retention to"),
        SWEEP("delete the unused objects of");

        final String action;

        Job(String action) {
            this.action = action;
        }
    }

    private final Partition partition;
    private final PartitionTier tier;
    private final PartitionPorts ports;
    private final Tiering tiering;
    private final Executor loop;

    /** In the order in which they take turns. */
    private final LinkedHashSet<Job> due = new LinkedHashSet<>();

    private final Map<Job, String> problems = new EnumMap<>(Job.class);
    private boolean isBusy;
    private long producerExpirationMs = Long.MAX_VALUE;
    private Term term = new Term(-1, 0);
    private volatile @Nullable TierStatus status;

    /** What is known only in one leader epoch. Times are monotonic. */
    private static final class Term {
        final int leaderEpoch;
        long progressMs;
        long nextSweepMs;
        long nextFullSweepMs;
        boolean isIndexFound;
        boolean mayHaveUnused = true;
        long checkedEndOffset;
        @Nullable Sweep sweep;
        long sweepEndOffset;

        Term(int leaderEpoch, long nowMs) {
            this.leaderEpoch = leaderEpoch;
            this.progressMs = nowMs;
            this.nextSweepMs = nowMs;
            this.nextFullSweepMs = nowMs;
        }
    }

    TierWork(Partition partition, PartitionTier tier) {
        this.partition = partition;
        this.tier = tier;
        this.ports = partition.ports();
        this.tiering = ports.tiering();
        this.loop = partition.loop()::execute;
    }

    /** Thread-safe. */
    @Nullable TierStatus status() {
        return status;
    }

    void onTierChanged() {
        term.mayHaveUnused = true;
    }

    /**
     * Called periodically. A job that has failed is retried here.
     *
     * @param appliesRetention whether a retention check is due
     */
    void tick(boolean appliesRetention, long newProducerExpirationMs) {
        producerExpirationMs = newProducerExpirationMs;
        PartitionLog log = leading();
        if (log == null) {
            status = null;
            return;
        }
        TierImage image = tier.image();
        boolean isTiered = partition.isTiered();
        boolean hasGap = log.view().logStartOffset() > image.endOffset();
        term.isIndexFound = isTiered && (term.isIndexFound || (image.isEmpty() && !hasGap));
        boolean isRecovering = isTiered && !term.isIndexFound;
        if (isRecovering) {
            // Uploads and sweeps would build on outdated metadata.
            due.add(Job.RECOVERY);
        }
        boolean isRetentionDue =
                appliesRetention
                        || problems.containsKey(Job.RETENTION)
                        || (!image.isEmpty() && image.oldestMs() == TierImage.UNKNOWN);
        if (isRetentionDue && !mayBeOutdated()) {
            due.add(Job.RETENTION);
        }
        if (!isRecovering) {
            problems.remove(Job.RECOVERY);
            due.add(Job.UPLOAD);
            if (tiering.mayDelete() && isSweepDue(image)) {
                due.add(Job.SWEEP);
            }
        }
        advance();
        updateStatus();
    }

    /** An outdated tier that expires would take the records in the gap with it. */
    boolean mayBeOutdated() {
        PartitionLog log = leading();
        return log != null
                && partition.isTiered()
                && !term.isIndexFound
                && !tier.image().isEmpty()
                && log.view().logStartOffset() > tier.image().endOffset();
    }

    private boolean isSweepDue(TierImage image) {
        long nowMs = ports.stopwatchMs();
        boolean isFull = nowMs - term.nextFullSweepMs >= 0;
        if (term.sweep == null
                && (isFull || (term.mayHaveUnused && nowMs - term.nextSweepMs >= 0))) {
            // A write that timed out, or one of an earlier leader, can arrive at any time.
            term.sweep = new Sweep(isFull ? 0 : term.checkedEndOffset);
            term.sweepEndOffset = image.endOffset();
            term.mayHaveUnused = false;
            term.nextSweepMs = nowMs + tiering.intervalMs();
            term.nextFullSweepMs =
                    isFull ? nowMs + tiering.limits().fullSweepMs() : term.nextFullSweepMs;
        }
        return term.sweep != null;
    }

    /** The log, if this broker leads it. A new epoch starts a new term. */
    private @Nullable PartitionLog leading() {
        if (!(partition.role() instanceof Leader leader)) {
            return null;
        }
        if (term.leaderEpoch != leader.state().leaderEpoch()) {
            term = new Term(leader.state().leaderEpoch(), ports.stopwatchMs());
            problems.clear();
            due.clear();
        }
        return partition.log();
    }

    private void advance() {
        PartitionLog log = leading();
        if (isBusy || log == null || due.isEmpty()) {
            return;
        }
        Job job = due.removeFirst();
        Term begun = term;
        isBusy = true;
        var _ =
                attempt(() ->
                                switch (job) {
                                    case RECOVERY -> recover(log, begun);
                                    case UPLOAD -> awaitUpload(log, begun);
                                    case RETENTION -> retain(log);
                                    case SWEEP -> sweep(begun);
                                })
                        .whenCompleteAsync(
                                (hasMore, failure) ->
                                        onEnded(job, begun, Boolean.TRUE.equals(hasMore), failure),
                                loop);
    }

    /** Completes with whether the job has more to do. */
    private interface Step {
        CompletableFuture<Boolean> begin() throws IOException;
    }

    private static CompletableFuture<Boolean> attempt(Step step) {
        try {
            return step.begin();
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void onEnded(Job job, Term begun, boolean hasMore, @Nullable Throwable failure) {
        isBusy = false;
        if (leading() != null && term == begun) {
            if (failure == null || Tiering.isPaused(failure)) {
                problems.remove(job);
            } else {
                onFailed(job, failure);
            }
            if (hasMore) {
                due.add(job);
            }
            updateStatus();
        }
        advance();
    }

    private void onFailed(Job job, Throwable failure) {
        String problem =
                "cannot %s %s: %s"
                        .formatted(
                                job.action,
                                partition.id(),
                                RemoteStorageException.of(failure).getMessage());
        // The broker has logged an outage once for all partitions.
        if (problems.put(job, problem) == null && tiering.failure() == null) {
            LOG.warn("{}", problem);
        }
        if (failure.getCause() instanceof DamagedLogException damage) {
            partition.onUnreadable(damage);
        }
    }

    private CompletableFuture<Boolean> recover(PartitionLog log, Term begun) {
        TierImage before = tier.image();
        return new IndexRecovery(tier.remote(), log.view(), begun.leaderEpoch, loop)
                .run()
                .thenCompose(after ->
                        after.equals(before)
                                ? FINISHED
                                : commit(begun, after).thenApply(_ -> false))
                .thenApplyAsync(
                        _ -> {
                            begun.isIndexFound = true;
                            tick(true, producerExpirationMs);
                            return false;
                        },
                        loop);
    }

    private CompletableFuture<Boolean> awaitUpload(PartitionLog log, Term begun)
            throws IOException {
        if (uploadEndOffset(log) <= Upload.startOffset(tier.image(), log.view())
                || !tiering.isChecked(partition.assigned().isr())) {
            return FINISHED;
        }
        String obstacle = tiering.uploadObstacle(partition.assigned().isr());
        if (obstacle != null) {
            throw new IOException(obstacle);
        }
        return tiering.uploads()
                .run(() -> FINISHED.thenComposeAsync(_ -> attempt(() -> upload(begun)), loop));
    }

    private CompletableFuture<Boolean> upload(Term begun) throws IOException {
        PartitionLog log = leading();
        if (log == null || term != begun) {
            return FINISHED;
        }
        TierImage before = tier.image();
        long endOffset = uploadEndOffset(log);
        return new Upload(tier.remote(), log.view(), endOffset, begun.leaderEpoch)
                .run(producerExpirationMs)
                .thenCompose(after ->
                        after.equals(before)
                                ? FINISHED
                                : commit(begun, after)
                                        .thenApplyAsync(_ -> onUploaded(before, endOffset), loop))
                .whenCompleteAsync((_, _) -> begun.mayHaveUnused = true, loop);
    }

    private boolean onUploaded(TierImage before, long wantedEndOffset) {
        long endOffset = tier.image().endOffset();
        if (endOffset <= before.endOffset()) {
            return false;
        }
        term.progressMs = ports.stopwatchMs();
        partition.retainLocally(producerExpirationMs);
        return endOffset < wantedEndOffset;
    }

    private CompletableFuture<Void> commit(Term begun, TierImage next) {
        PartitionId id = partition.id();
        return tiering.commit(
                new TierChange(id.topicId(), id.partition(), begun.leaderEpoch, next));
    }

    /**
     * The end of the closed segments that are due, limited to records whose transactions have
     * ended.
     */
    private long uploadEndOffset(PartitionLog log) throws IOException {
        PartitionView view = partition.view();
        return view == null
                ? 0
                : Math.min(
                        log.uploadEndOffset(
                                Upload.startOffset(tier.image(), log.view()),
                                ports.clock().nowMs()),
                        view.lastStableOffset());
    }

    private CompletableFuture<Boolean> retain(PartitionLog log) throws IOException {
        PartitionView view = partition.view();
        if (log.config().tier() == null || view == null) {
            return FINISHED;
        }
        long nowMs = ports.clock().nowMs();
        Retention.Limits limits = Retention.Limits.total(log.config(), nowMs);
        TierImage before = tier.image();
        if (before.isEmpty()) {
            List<Retention.SegmentAge> segments = log.segmentAges();
            long startOffset = view.startOffset();
            int count =
                    Retention.segmentsToDelete(
                            segments, startOffset, view.highWatermark(), limits, nowMs);
            long offset = count == 0 ? 0 : segments.get(count - 1).endOffset();
            partition.expiry().onExpiring(view, offset);
            return offset <= startOffset
                    ? FINISHED
                    : tier.commitStart(offset).thenApply(_ -> false);
        }
        Term begun = term;
        return TierRetention.apply(
                        tier.remote(),
                        limits,
                        log.view().bytesFrom(before.endOffset()),
                        nowMs,
                        loop)
                .thenApplyAsync(
                        after -> {
                            partition.expiry().onExpiring(view, after.startOffset());
                            return after;
                        },
                        loop)
                // Once the tier is empty, local segments may have expired too.
                .thenCompose(after ->
                        after.equals(before)
                                ? FINISHED
                                : commit(begun, after).thenApply(_ -> after.isEmpty()));
    }

    private CompletableFuture<Boolean> sweep(Term begun) {
        Sweep sweep = begun.sweep;
        if (sweep == null) {
            return FINISHED;
        }
        return sweep.step(tier.remote(), begun.leaderEpoch, loop)
                .thenApplyAsync(
                        hasMore -> {
                            if (!hasMore) {
                                begun.sweep = null;
                                begun.checkedEndOffset = begun.sweepEndOffset;
                            }
                            return hasMore;
                        },
                        loop);
    }

    private void updateStatus() {
        PartitionLog log = leading();
        if (log == null) {
            return;
        }
        long lagBytes = 0;
        try {
            LogView view = log.view();
            long startOffset = Upload.startOffset(tier.image(), view);
            long endOffset = uploadEndOffset(log);
            lagBytes =
                    endOffset <= startOffset
                            ? 0
                            : Math.max(1, view.bytesFrom(startOffset) - view.bytesFrom(endOffset));
        } catch (IOException e) {
            // The upload meets the same failure, and reports it.
            LOG.debug("cannot measure the upload lag of {}", partition.id(), e);
        }
        long nowMs = ports.stopwatchMs();
        term.progressMs = lagBytes == 0 ? nowMs : term.progressMs;
        status =
                new TierStatus(
                        lagBytes,
                        nowMs - term.progressMs,
                        problems.values().stream().findFirst().orElse(null));
    }
}
