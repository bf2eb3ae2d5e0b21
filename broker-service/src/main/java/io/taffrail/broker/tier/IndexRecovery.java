package io.taffrail.broker.tier;

import io.taffrail.broker.storage.producer.ProducerSnapshot;
import io.taffrail.broker.storage.producer.ProducerStates;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a partition's uploaded records after its metadata was restored from a copy. The index that
 * the copy names has usually been deleted, and the local log may begin after its end. A later index
 * of the same history lists what is needed.
 *
 * <p>A gap also arises if this replica deleted records before the first upload. Its start offset
 * then applies, as it would to any new leader. Confined to the executor.
 */
public final class IndexRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(IndexRecovery.class);
    private static final int CANDIDATES_MAX = 8;

    private final RemotePartition partition;
    private final Tiering tiering;
    private final TierImage tier;
    private final LogView log;
    private final int leaderEpoch;
    private final Executor executor;

    /** The newest indexes that end no earlier than the tier, newest first. */
    private final Deque<ObjectName> candidates = new ArrayDeque<>();

    /** The end of the oldest object with records. A purge deletes objects but writes no index. */
    private long firstObjectEndOffset = Long.MAX_VALUE;

    private long startOffset;

    public IndexRecovery(RemoteLog remote, LogView log, int leaderEpoch, Executor executor) {
        this.partition = remote.partition();
        this.tiering = partition.tiering;
        this.tier = remote.tier();
        this.log = log;
        this.leaderEpoch = leaderEpoch;
        this.executor = executor;
    }

    /**
     * Completes with the tier to commit, or with the current one if it needs no recovery. It fails
     * if the index is lost and nothing replaces it.
     */
    public CompletableFuture<TierImage> run() {
        return tiering.chores.run(this::check);
    }

    private CompletableFuture<TierImage> check() {
        return RemoteLog.whenLoaded(new RemoteLog(partition, tier)::index, executor)
                .handle((_, failure) ->
                        Optional.ofNullable(failure).map(RemoteStorageException::of))
                .thenCompose(failure -> {
                    CompletableFuture<TierImage> otherwise =
                            failure.map(CompletableFuture::<TierImage>failedFuture)
                                    .orElse(CompletableFuture.completedFuture(tier));
                    boolean isNeeded =
                            failure.map(RemoteStorageException::isPermanent).orElse(hasGap());
                    return isNeeded
                            ? list(ObjectName.Kind.INDEX.from(tier.endOffset()))
                                    .thenCompose(_ ->
                                            failure.isEmpty() && isGapOfRetention()
                                                    ? startAtLocalLog()
                                                    : tryNext(otherwise))
                            : otherwise;
                });
    }

    /**
     * Also true before the first upload of an older log, which then has no index to recover from.
     */
    private boolean hasGap() {
        return log.logStartOffset() > tier.endOffset();
    }

    private boolean isGapOfRetention() {
        return !tier.isEmpty() && partition.wasDeletedBeforeUploads(log.logStartOffset());
    }

    private CompletableFuture<TierImage> startAtLocalLog() {
        LOG.warn(
                "{} now starts at offset {}: this replica had deleted the earlier records when its predecessor uploaded {} to {}",
                partition.name,
                log.logStartOffset(),
                tier.startOffset(),
                tier.endOffset() - 1);
        return CompletableFuture.completedFuture(
                TierImage.empty(tier.version() + 1, log.logStartOffset()));
    }

    private CompletableFuture<Void> list(String after) {
        return tiering.bucket
                .list(partition.folder, after)
                .thenComposeAsync(
                        listing -> {
                            for (String each : listing.names()) {
                                ObjectName name = ObjectName.parse(each);
                                if (name == null || !name.toString().equals(each)) {
                                    continue;
                                }
                                if (name.kind() == ObjectName.Kind.RECORDS) {
                                    firstObjectEndOffset = name.endOffset();
                                    return CompletableFuture.completedFuture(null);
                                }
                                if (name.kind() == ObjectName.Kind.INDEX
                                        && !name.equals(ObjectName.indexOf(tier))) {
                                    candidates.addFirst(name);
                                }
                                if (candidates.size() > CANDIDATES_MAX) {
                                    candidates.removeLast();
                                }
                            }
                            return listing.hasMore()
                                    ? list(listing.names().getLast())
                                    : CompletableFuture.completedFuture(null);
                        },
                        executor);
    }

    private CompletableFuture<TierImage> tryNext(CompletableFuture<TierImage> otherwise) {
        ObjectName name = candidates.poll();
        if (name == null) {
            return otherwise;
        }
        return tiering.bucket
                .get(partition.folder + name)
                .thenComposeAsync(
                        bytes -> RemoteLog.whenLoaded(() -> usablePart(name, bytes), executor),
                        executor)
                .thenComposeAsync(
                        index -> index.extents().isEmpty() ? tryNext(otherwise) : put(name, index),
                        executor);
    }

    /** The candidate's entries up to the local log. Empty if it belongs to another history. */
    private TierIndex usablePart(ObjectName name, byte @Nullable [] bytes) throws IOException {
        int length = bytes == null ? 0 : TierIndex.lengthIn(bytes);
        if (length == 0) {
            return TierIndex.EMPTY;
        }
        var index = new TierImage.Index(name.leaderEpoch(), name.nonce(), length);
        var candidate =
                new RemoteLog(
                        partition,
                        new TierImage(0, tier.startOffset(), name.endOffset(), -1, index, 0, 0, 0));
        long wantedEndOffset = Math.max(tier.endOffset(), log.logStartOffset());
        List<Extent> listed = existing(candidate.extents());
        if (candidate.index().tierVersion() <= tier.version() || listed.isEmpty()) {
            return TierIndex.EMPTY;
        }
        startOffset = existing(candidate.blocksOf(listed.getFirst())).getFirst().startOffset();
        List<Extent> last =
                startOffset >= wantedEndOffset
                        ? List.of()
                        : candidate.blocksFrom(wantedEndOffset - 1);
        if (last.isEmpty() || last.getFirst().startOffset() >= wantedEndOffset) {
            return TierIndex.EMPTY;
        }
        // A sweep keeps an object only if the index has its last block.
        long endOffset = last.getFirst().object().endOffset();
        if (endOffset > log.endOffset() || !continuesTier(candidate)) {
            return TierIndex.EMPTY;
        }
        var extents = new ArrayList<Extent>();
        for (Extent each : listed) {
            if (each.endOffset() <= endOffset) {
                extents.add(each);
            } else if (each.startOffset() < endOffset) {
                existing(candidate.blocksOf(each)).stream()
                        .filter(block -> block.endOffset() <= endOffset)
                        .forEach(extents::add);
            }
        }
        return new TierIndex(
                extents, candidate.index().epochs().truncatedTo(endOffset), tier.version() + 1);
    }

    private List<Extent> existing(List<Extent> extents) {
        return extents.stream()
                .filter(each -> each.object().endOffset() >= firstObjectEndOffset)
                .toList();
    }

    /**
     * The upload that wrote the tier's index also wrote its last block, with the same nonce.
     * Without that block, only a local log that has moved on shows that this cluster uploaded more.
     */
    private boolean continuesTier(RemoteLog candidate) throws IOException {
        if (tier.isEmpty() || tier.endOffset() < firstObjectEndOffset) {
            return hasGap();
        }
        Extent block = candidate.blocksFrom(tier.endOffset() - 1).getFirst();
        return block.startOffset() >= tier.endOffset()
                ? hasGap()
                : block.object().nonce() == tier.index().nonce();
    }

    /** The new index has no producers: their retries ended before the restore. */
    private CompletableFuture<TierImage> put(ObjectName source, TierIndex index) {
        byte[] bytes = index.toBytes();
        List<Extent> extents = index.extents();
        long endOffset = extents.getLast().endOffset();
        var recovered =
                new TierImage(
                        tier.version() + 1,
                        Math.max(tier.startOffset(), startOffset),
                        endOffset,
                        index.epochs().latest() == Upload.epochBefore(endOffset, log)
                                ? index.epochs().latest()
                                : -1,
                        new TierImage.Index(
                                leaderEpoch, tiering.ports.nonces().getAsLong(), bytes.length),
                        extents.stream().mapToLong(Extent::sizeBytes).sum(),
                        TierImage.UNKNOWN,
                        extents.stream().mapToLong(Extent::newestMs).max().orElseThrow());
        LOG.warn(
                "the metadata of {} is older than its objects: recovering offsets {} to {} from {}",
                partition.name,
                recovered.startOffset(),
                endOffset - 1,
                source);
        byte[] producers = ProducerSnapshot.toBytes(new ProducerStates(SharedPool.unlimited()));
        byte[] object =
                ByteBuffer.allocate(bytes.length + producers.length)
                        .put(bytes)
                        .put(producers)
                        .array();
        return tiering.bucket
                .put(partition.folder + ObjectName.indexOf(recovered), object, object.length)
                .thenApply(_ -> recovered);
    }
}
