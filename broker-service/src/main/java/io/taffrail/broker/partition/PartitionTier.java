package io.taffrail.broker.partition;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.tier.RemoteLog;
import io.taffrail.broker.tier.RemotePartition;
import io.taffrail.broker.tier.RemoteStorageException;
import io.taffrail.broker.tier.Upload;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TierChange;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica's log consistent with the partition's {@link TierImage}. The log itself knows
 * only the settings: its start offset is the local one, which followers adopt as usual. Confined to
 * the partition's loop.
 */
final class PartitionTier {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionTier.class);
    private static final long RETRY_MS = 1_000;

    private final Partition partition;
    private final PartitionId id;
    private final PartitionPorts ports;
    private final RemotePartition objects;
    private final TierWork work;
    private RemoteLog remote;
    private boolean hasWarned;

    /**
     * @param wakeReaders thread-safe
     */
    PartitionTier(Partition partition, Runnable wakeReaders) {
        this.partition = partition;
        this.id = partition.id();
        this.ports = partition.ports();
        this.objects =
                new RemotePartition(
                        ports.tiering(), id.topicId(), id.partition(), id.toString(), wakeReaders);
        this.remote = new RemoteLog(objects, TierImage.NONE);
        this.work = new TierWork(partition, this);
    }

    TierImage image() {
        return remote.tier();
    }

    RemoteLog remote() {
        return remote;
    }

    TierWork work() {
        return work;
    }

    void follow(TierImage next) {
        if (!next.equals(image())) {
            if (image().isEmpty() && partition.log() instanceof PartitionLog log) {
                objects.onFirstUpload(log.view().logStartOffset());
            }
            objects.forget(image(), next);
            remote = new RemoteLog(objects, next);
            work.onTierChanged();
        }
    }

    /** Called when the partition is no longer on this broker. */
    void end() {
        objects.forget(image(), TierImage.NONE);
    }

    /** Moves the start offset of both tiers. Completes on any thread when that is decided. */
    CompletableFuture<Void> commitStart(long offset) {
        return ports.tiering()
                .commit(
                        TierChange.ofStart(
                                id.topicId(),
                                id.partition(),
                                partition.assigned().leaderEpoch(),
                                offset));
    }

    /**
     * Call before leading. After an unclean election or a power loss, the log can lack uploaded
     * records or contradict them. They win, and the log continues after them.
     */
    void reconcile(PartitionLog log) throws IOException {
        TierImage tier = image();
        LogView view = log.view();
        boolean contradicts = contradicts(view, tier);
        if (view.endOffset() >= tier.endOffset() && !contradicts) {
            return;
        }
        String why =
                "it %s the records before offset %d in object storage"
                        .formatted(contradicts ? "contradicts" : "lacks", tier.endOffset());
        if (contradicts && view.logStartOffset() < view.endOffset()) {
            ports.store().preserve(id, view.logStartOffset(), why);
        }
        LOG.warn("restarting the log of {}, which ended at {}: {}", id, view.endOffset(), why);
        log.truncateFullyAndStartAt(tier.endOffset(), ports.clock().nowMs());
    }

    private static boolean contradicts(LogView view, TierImage tier) {
        int ownEpoch = Upload.epochBefore(tier.endOffset(), view);
        return tier.lastEpoch() >= 0 && ownEpoch >= 0 && ownEpoch != tier.lastEpoch();
    }

    /**
     * Repeats {@link ReplicaRead#isUnconfirmed} with the tier, because the leader does not check an
     * empty log.
     */
    LeaderResponse verify(PartitionLog log, LeaderResponse response) {
        return response instanceof LeaderResponse.Records records
                        && records.logStartOffset() == log.view().endOffset()
                        && isUnconfirmed(log, image())
                ? new LeaderResponse.OutOfRange(records.logStartOffset())
                : response;
    }

    static boolean isUnconfirmed(PartitionLog log, TierImage tier) {
        LogView view = log.view();
        long endOffset = view.endOffset();
        if (tier.isEmpty() || endOffset > tier.endOffset()) {
            return false;
        }
        boolean hasOpenTransaction =
                view.firstOpenTransactionOffset() >= 0
                        && log.activeProducers().stream()
                                .anyMatch(each -> each.txnFirstOffset() >= 0);
        return hasOpenTransaction
                || (view.logStartOffset() < endOffset
                        && (endOffset < tier.endOffset() || contradicts(view, tier)));
    }

    /**
     * What a follower does whose log ends before the leader's begins. It skips all uploaded
     * records, and takes the producer state from the index, so that it still recognizes their
     * retries. Completes on the loop.
     */
    CompletableFuture<LeaderResponse> restart(LeaderResponse.OutOfRange outside) {
        var done = new CompletableFuture<LeaderResponse>();
        Executor loop = partition.loop()::execute;
        var _ =
                ports.refreshMetadata()
                        .get()
                        .thenComposeAsync(
                                isCurrent -> {
                                    TierImage tier = image();
                                    if (!tier.isEmpty()
                                            && tier.endOffset() >= outside.logStartOffset()) {
                                        return objects.producers(tier)
                                                .<LeaderResponse>thenApply(producers ->
                                                        new LeaderResponse.Uploaded(
                                                                tier.endOffset(), producers));
                                    }
                                    return isCurrent
                                            ? CompletableFuture.<LeaderResponse>completedFuture(
                                                    outside)
                                            : CompletableFuture.<LeaderResponse>failedFuture(
                                                    new IOException(
                                                            "the controller did not respond"));
                                },
                                loop)
                        .whenCompleteAsync(
                                (response, failure) -> {
                                    if (failure == null) {
                                        hasWarned = false;
                                        done.complete(response);
                                    } else {
                                        retryLater(RemoteStorageException.of(failure), done);
                                    }
                                },
                                loop);
        return done;
    }

    private void retryLater(
            RemoteStorageException failure, CompletableFuture<LeaderResponse> done) {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn("{} cannot start to replicate, and will retry: {}", id, failure.getMessage());
        }
        var rejection =
                new Rejection(ErrorCode.KAFKA_STORAGE_ERROR, String.valueOf(failure.getMessage()));
        partition
                .loop()
                .schedule(RETRY_MS, () -> done.complete(new LeaderResponse.Rejected(rejection)));
    }
}
