package io.taffrail.broker.tier;

import io.taffrail.broker.tier.DownloadCache.Download;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A partition's folder in the object store, and its read-ahead. Thread-safe. */
public final class RemotePartition {
    private static final int READ_AHEAD_BLOCKS = 8;

    /** A reader that takes longer for a block gains little from read-ahead, and would waste it. */
    private static final long SEQUENTIAL_NS = 250_000_000;

    private static final int READERS_MAX = 16;

    final String name;
    final String folder;
    final Tiering tiering;
    private final Downloads downloads;
    private final Runnable wake;

    /** When each recent block was first read, by its end offset. */
    private final LinkedHashMap<Long, Long> firstReadNs = new LinkedHashMap<>();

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

    TierIndex index(ObjectName object, int length) throws IOException {
        return get(downloads.indexes, downloads.index(folder, object, length));
    }

    Block block(Extent extent) throws IOException {
        return get(downloads.blocks, downloads.block(folder, extent));
    }

    private <V> V get(DownloadCache<V> cache, Download<V> download) throws IOException {
        try {
            return cache.get(download, wake);
        } catch (RemoteStorageException e) {
            throw downloads.reported(name, e);
        }
    }

    /**
     * The first of the blocks. The others are downloaded too if a reader is moving through them.
     */
    Block readAhead(List<Extent> blocks) throws IOException {
        try {
            Block block = block(blocks.getFirst());
            onRead(block.extent());
            return block;
        } finally {
            int count =
                    followsRecentRead(blocks.getFirst())
                            ? Math.min(READ_AHEAD_BLOCKS, blocks.size() - 1)
                            : 0;
            for (int i = 1;
                    i <= count && downloads.blocks.prefetch(downloads.block(folder, blocks.get(i)));
                    i++) {
                // Stops when memory is short.
            }
        }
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

    private synchronized void onRead(Extent block) {
        long nowNs = tiering.ports.clock().nanoTime();
        firstReadNs.putIfAbsent(block.endOffset(), nowNs);
        if (firstReadNs.size() > READERS_MAX) {
            firstReadNs.pollFirstEntry();
        }
    }

    private synchronized boolean followsRecentRead(Extent block) {
        Long previousNs = firstReadNs.get(block.startOffset());
        return previousNs != null && tiering.ports.clock().nanoTime() - previousNs < SEQUENTIAL_NS;
    }

    void onConsumed(Extent block) {
        downloads.blocks.onConsumed(downloads.block(folder, block).part());
    }

    /** Evicts the objects that the new tier no longer uses from the caches. */
    public void forget(TierImage before, TierImage after) {
        if (before.isEmpty()) {
            return;
        }
        String index = folder + ObjectName.indexOf(before);
        long startOffset = after.isEmpty() ? Long.MAX_VALUE : after.startOffset();
        Predicate<DownloadCache.Part> isExpired =
                part ->
                        part.key().startsWith(folder)
                                && ObjectName.parse(part.key().substring(folder.length()))
                                        instanceof ObjectName name
                                && name.endOffset() <= startOffset;
        if (startOffset > before.startOffset()) {
            downloads.blocks.evict(isExpired);
            downloads.indexes.evict(isExpired);
        }
        if (!before.index().equals(after.index())) {
            downloads.indexes.evict(part -> part.key().equals(index));
        }
    }

    /** The state of the producers at the end of the tier, as a {@link ProducerSnapshot}. */
    public CompletableFuture<byte[]> producers(TierImage tier) {
        return tiering.chores
                .run(() -> downloads.wholeIndex(folder, tier))
                .thenApply(Downloads.WholeIndex::producers);
    }
}
