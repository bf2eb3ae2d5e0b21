package io.taffrail.broker.tier;

import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.read.TimestampOffset;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The uploaded records of a partition, as of one {@link TierImage}. No method blocks: one that
 * needs a download starts it and throws {@link NotLoadedException}. Immutable.
 *
 * @param mayDownload if false, such a method throws {@link NotCachedException} instead
 */
public record RemoteLog(RemotePartition partition, TierImage tier, boolean mayDownload) {

    public RemoteLog(RemotePartition partition, TierImage tier) {
        this(partition, tier, true);
    }

    RemoteLog downloading(boolean isAllowed) {
        return new RemoteLog(partition, tier, isAllowed);
    }

    /** Work that is repeated until the objects that it reads have arrived. */
    interface Lookup<T> {
        T run() throws IOException;
    }

    static <T> CompletableFuture<T> whenLoaded(Lookup<T> lookup, Executor executor) {
        var done = new CompletableFuture<T>();
        attempt(lookup, executor, done);
        return done;
    }

    private static <T> void attempt(
            Lookup<T> lookup, Executor executor, CompletableFuture<T> done) {
        try {
            done.complete(lookup.run());
        } catch (NotLoadedException e) {
            e.whenSettled(() -> executor.execute(() -> attempt(lookup, executor, done)));
        } catch (IOException e) {
            done.completeExceptionally(e);
        }
    }

    TierIndex index() throws IOException {
        return tier.isEmpty()
                ? TierIndex.EMPTY
                : partition.index(
                        tier, ObjectName.indexOf(tier), tier.index().lengthBytes(), mayDownload);
    }

    /** The pages and blocks of the index that are not entirely deleted. */
    List<Extent> extents() throws IOException {
        return Extent.from(index().extents(), tier.startOffset());
    }

    /** The blocks of a page that are not entirely deleted, or the block itself. */
    List<Extent> blocksOf(Extent extent) throws IOException {
        return extent.isPage()
                ? Extent.from(
                        partition
                                .index(tier, extent.object(), extent.length(), mayDownload)
                                .extents(),
                        tier.startOffset())
                : List.of(extent);
    }

    /**
     * The first block that ends after the offset, and those that follow it in its page or index.
     */
    List<Extent> blocksFrom(long offset) throws IOException {
        List<Extent> rest = Extent.from(extents(), offset);
        return rest.isEmpty() || !rest.getFirst().isPage()
                ? rest
                : Extent.from(blocksOf(rest.getFirst()), offset);
    }

    /**
     * @param localStartOffset where the local log begins, for the error message
     */
    Block blockAt(long offset, long localStartOffset) throws IOException {
        List<Extent> blocks = locate(offset);
        if (blocks.isEmpty() || blocks.getFirst().startOffset() > offset) {
            long next = blocks.isEmpty() ? localStartOffset : blocks.getFirst().startOffset();
            throw partition.tiering.downloads.reported(
                    partition.name,
                    new RemoteStorageException(
                            "offsets %d to %d of %s are neither on the leader nor in the index %s: continue at offset %d"
                                    .formatted(
                                            offset,
                                            next - 1,
                                            partition.name,
                                            ObjectName.indexOf(tier),
                                            next),
                            // Otherwise the new leader is about to close the gap.
                            !blocks.isEmpty()
                                    || !partition.wasDeletedBeforeUploads(localStartOffset)));
        }
        return partition.block(tier, blocks.getFirst(), mayDownload);
    }

    /**
     * Like {@link #blocksFrom}, but it continues from the last entry that was found. With many
     * readers, an index can be evicted before the page or block that it lists has arrived.
     */
    List<Extent> locate(long offset) throws IOException {
        try {
            return descend(extents(), offset);
        } catch (NotLoadedException | NotCachedException e) {
            Extent known = partition.located(tier.index(), offset);
            if (known == null) {
                throw e;
            }
            return descend(List.of(known), offset);
        }
    }

    private List<Extent> descend(List<Extent> extents, long offset) throws IOException {
        List<Extent> rest = Extent.from(extents, offset);
        if (rest.isEmpty()) {
            return rest;
        }
        partition.onLocated(tier.index(), rest.getFirst());
        return rest.getFirst().isPage() ? descend(blocksOf(rest.getFirst()), offset) : rest;
    }

    /** The first record before the end offset with at least that timestamp, or null. */
    @Nullable TimestampOffset firstNotOlder(long timestamp, long endOffset) throws IOException {
        return search(
                timestamp,
                endOffset,
                block -> searched(block).firstNotOlder(timestamp, tier.startOffset()));
    }

    private Block searched(Extent extent) throws IOException {
        Block block = partition.block(tier, extent, mayDownload);
        partition.release(extent);
        return block;
    }

    /** Like {@link #firstNotOlder}, but returns the start of the record's block. */
    @Nullable TimestampOffset estimateNotOlder(long timestamp, long endOffset) throws IOException {
        return search(
                timestamp,
                endOffset,
                block ->
                        new TimestampOffset(
                                Math.max(block.startOffset(), tier.startOffset()), timestamp, -1));
    }

    private interface BlockSearch {
        /** Null if only deleted records have the timestamp. */
        @Nullable TimestampOffset in(Extent block) throws IOException;
    }

    /** Each step needs one object, and is remembered for the same reason as in {@link #locate}. */
    private @Nullable TimestampOffset search(long timestamp, long endOffset, BlockSearch blocks)
            throws IOException {
        if (tier.maxTimestamp() < timestamp) {
            return null;
        }
        TimeSearch at = partition.searched(tier, timestamp);
        while (at.offset() < endOffset) {
            Extent entry = at.entry();
            if (entry == null) {
                at = at.into(extents(), Long.MAX_VALUE);
            } else if (entry.isPage()) {
                at = at.into(blocksOf(entry), entry.endOffset());
            } else if (blocks.in(entry) instanceof TimestampOffset found) {
                return found;
            } else {
                at = at.skipTo(entry.endOffset());
            }
            partition.onSearched(at);
        }
        return null;
    }

    /** The largest timestamp of the records that are not deleted, if it exceeds the given one. */
    long maxTimestampAbove(long timestamp) throws IOException {
        return tier.maxTimestamp() <= timestamp ? timestamp : largest(extents(), timestamp);
    }

    /**
     * Only the first extent can have deleted records, so it is examined last and only if necessary.
     */
    private long largest(List<Extent> extents, long timestamp) throws IOException {
        long largest = timestamp;
        for (Extent each : extents.reversed()) {
            if (each.maxTimestamp() <= largest) {
                continue;
            }
            if (each.startOffset() >= tier.startOffset()) {
                largest = each.maxTimestamp();
            } else if (each.isPage()) {
                largest = largest(blocksOf(each), largest);
            } else {
                largest = Math.max(largest, searched(each).maxTimestampFrom(tier.startOffset()));
            }
        }
        return largest;
    }

    /** The end of an epoch that has no local records, as OffsetForLeaderEpoch reports it. */
    public LeaderEpochs.EpochEnd endOffsetFor(int epoch) throws IOException {
        LeaderEpochs epochs = index().epochs();
        return epochs.endOffsetFor(Math.min(epoch, epochs.latest()), tier.endOffset());
    }
}
