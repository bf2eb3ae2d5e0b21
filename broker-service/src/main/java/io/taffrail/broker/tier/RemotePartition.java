package io.taffrail.broker.tier;

import io.taffrail.broker.tier.DownloadCache.Download;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A partition's folder in the object store, and what its readers have done lately. Thread-safe. */
public final class RemotePartition {
    /** The period over which a reader's speed is measured. */
    private static final long RECENT_NS = 1_000_000_000;

    private static final int READERS_MAX = 16;

    final String name;
    final String folder;
    final Tiering tiering;
    private final Downloads downloads;
    private final Runnable wake;

    /**
     * This replica's log start when it learned of the first upload; 0 if it was not running then. A
     * gap up to there comes from its earlier retention, whereas any other is a loss.
     */
    private volatile long startBeforeUploads;

    /** Null until the tier first changes. */
    private volatile @Nullable TierImage current;

    private record Finished(long startOffset, long atNs) {}

    /** The blocks that were recently read to their end, by end offset, oldest first. */
    private final LinkedHashMap<Long, Finished> finished = new LinkedHashMap<>();

    /**
     * The pages and blocks that readers needed last, oldest first, and the index that lists them.
     */
    private final LinkedHashSet<Extent> located = new LinkedHashSet<>();

    private TierImage.Index locatedIn = TierImage.NONE.index();

    /** The last steps of lookups by time, oldest first. */
    private final LinkedHashSet<TimeSearch> searched = new LinkedHashSet<>();

    /**
     * @param name for messages
     * @param wake runs on any thread when a download for a reader has ended
     */
    public RemotePartition(
            Tiering tiering, UUID topicId, int partition, String name, Runnable wake) {
        this.tiering = tiering;
        this.downloads = tiering.downloads;
        this.folder = folderOf(topicId) + partition + "/";
        this.name = name;
        this.wake = wake;
    }

    /** Topic IDs are written as Kafka's tools print them. */
    public static String folderOf(UUID topicId) {
        byte[] id =
                ByteBuffer.allocate(16)
                        .putLong(topicId.getMostSignificantBits())
                        .putLong(topicId.getLeastSignificantBits())
                        .array();
        return DeletedTopics.FOLDER
                + Base64.getUrlEncoder().withoutPadding().encodeToString(id)
                + "/";
    }

    /** Readers remember the entry that they need, so the memory is free for others at once. */
    TierIndex index(TierImage in, ObjectName object, int length, boolean mayDownload)
            throws IOException {
        Download<TierIndex> download = downloads.index(folder, object, length);
        TierIndex index = get(in, downloads.indexes, download, mayDownload);
        downloads.indexes.onConsumed(download.part());
        return index;
    }

    Block block(TierImage in, Extent extent, boolean mayDownload) throws IOException {
        Block block =
                get(in, downloads.blocks, downloads.block(folder, extent), mayDownload).open();
        return block != null ? block : block(in, extent, mayDownload);
    }

    private <V> V get(
            TierImage in, DownloadCache<V> cache, Download<V> download, boolean mayDownload)
            throws IOException {
        try {
            V value =
                    mayDownload
                            ? cache.get(download, wake)
                            : cache.getIfLoaded(download.part(), wake);
            if (value == null) {
                throw new NotCachedException();
            }
            return value;
        } catch (RemoteStorageException e) {
            // A job can outlive its tier, whose objects a later leader may have deleted.
            throw current == null || in.equals(current) ? downloads.reported(name, e) : e;
        }
    }

    public void onFirstUpload(long logStartOffset) {
        startBeforeUploads = logStartOffset;
    }

    /** Whether the records before that local start were deleted before they could be uploaded. */
    boolean wasDeletedBeforeUploads(long logStartOffset) {
        return logStartOffset <= startBeforeUploads;
    }

    /** Whether the block is cached or on its way. */
    boolean has(Extent block) {
        return downloads.blocks.has(downloads.block(folder, block).part());
    }

    /** See {@link DownloadCache#prefetch}. */
    boolean prefetch(Extent block) {
        return downloads.blocks.prefetch(downloads.block(folder, block));
    }

    synchronized void onLocated(TierImage.Index in, Extent extent) {
        if (!in.equals(locatedIn)) {
            located.clear();
            locatedIn = in;
        }
        located.addLast(extent);
        if (located.size() > READERS_MAX) {
            located.removeFirst();
        }
    }

    /** The block that is known to contain the offset, or else the page, or null. */
    synchronized @Nullable Extent located(TierImage.Index in, long offset) {
        return located.stream()
                .filter(each ->
                        in.equals(locatedIn)
                                && each.startOffset() <= offset
                                && offset < each.endOffset())
                .min(Comparator.comparing(Extent::isPage))
                .orElse(null);
    }

    synchronized void onSearched(TimeSearch step) {
        searched.addLast(step);
        if (searched.size() > READERS_MAX) {
            searched.removeFirst();
        }
    }

    /** Where a lookup of that time starts or continues. */
    synchronized TimeSearch searched(TierImage tier, long timestamp) {
        return searched.stream()
                .filter(each -> each.leadsTo(tier, timestamp))
                .max(TimeSearch.BY_PROGRESS)
                .map(each -> new TimeSearch(tier, timestamp, each.offset(), each.entry()))
                .orElseGet(() -> new TimeSearch(tier, timestamp, tier.startOffset(), null));
    }

    /** Called when a reader has reached the end of the block. */
    void onFinished(Extent block) {
        synchronized (this) {
            long nowNs = forgetOldReads();
            finished.putIfAbsent(block.endOffset(), new Finished(block.startOffset(), nowNs));
        }
        release(block);
    }

    private long forgetOldReads() {
        long nowNs = tiering.ports.clock().nanoTime();
        while (!finished.isEmpty() && nowNs - finished.firstEntry().getValue().atNs >= RECENT_NS) {
            finished.pollFirstEntry();
        }
        return nowNs;
    }

    /** How many blocks directly before the offset were finished in the last second. */
    synchronized int recentlyFinished(long offset, int countMax) {
        forgetOldReads();
        int count = 0;
        for (Finished each = finished.get(offset);
                each != null && count < countMax;
                each = finished.get(each.startOffset)) {
            count++;
        }
        return count;
    }

    /** Lets other downloads have the block's memory. */
    void release(Extent block) {
        downloads.blocks.onConsumed(downloads.block(folder, block).part());
    }

    /** Call when the tier changes. Evicts the objects that it no longer uses from the caches. */
    public void forget(TierImage before, TierImage after) {
        current = after;
        if (before.isEmpty()) {
            return;
        }
        var index = new DownloadCache.Part(folder, ObjectName.indexOf(before), 0);
        long startOffset = after.isEmpty() ? Long.MAX_VALUE : after.startOffset();
        Predicate<DownloadCache.Part> isExpired =
                part -> part.folder().equals(folder) && part.object().endOffset() <= startOffset;
        if (startOffset > before.startOffset()) {
            downloads.blocks.evict(isExpired);
            downloads.indexes.evict(isExpired);
        }
        if (!before.index().equals(after.index())) {
            downloads.indexes.evict(index::equals);
        }
    }

    /** The state of the producers at the end of the tier, as a {@link ProducerSnapshot}. */
    public CompletableFuture<byte[]> producers(TierImage tier) {
        return tiering.chores
                .run(() -> downloads.wholeIndex(folder, tier))
                .thenApply(Downloads.WholeIndex::producers);
    }
}
