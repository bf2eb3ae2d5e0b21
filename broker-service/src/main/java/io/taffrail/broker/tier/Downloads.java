package io.taffrail.broker.tier;

import io.taffrail.broker.storage.producer.ProducerSnapshot;
import io.taffrail.broker.tier.DownloadCache.Download;
import io.taffrail.broker.tier.DownloadCache.Part;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reads and verifies the objects of all partitions on a broker, through its caches. Thread-safe.
 */
final class Downloads {
    private static final Logger LOG = LoggerFactory.getLogger(Downloads.class);

    /** The memory of a cache entry, which dominates for the tiny blocks of a quiet topic. */
    private static final long ENTRY_BYTES = 1024;

    /** The ratio of a decoded index to its bytes. */
    private static final int INDEX_EXPANSION = 3;

    /** A search by time can need an index and two pages. */
    private static final int INDEXES_MIN = 3;

    private static final long LOG_INTERVAL_MS = 10_000;

    private final Bucket bucket;
    private final StoreCheck check;
    private final Supplier<CompletableFuture<Boolean>> refreshMetadata;
    private final TierCounters counters;
    private final Clock clock;
    private final TransferQueue rate;
    private final Chunks chunks;
    final DownloadCache<TierIndex> indexes;
    final DownloadCache<CachedBlock> blocks;
    private final AtomicLong nextLogMs = new AtomicLong(Long.MIN_VALUE);

    private interface Decoder<B, V> {
        V decode(B bytes) throws IOException;
    }

    Downloads(Bucket bucket, StoreCheck check, TierPorts ports, TierCounters counters) {
        this.bucket = bucket;
        this.check = check;
        this.refreshMetadata = ports.refreshMetadata();
        this.counters = counters;
        this.clock = ports.clock();
        this.chunks = new Chunks(Math.max(64, ports.limits().blockBytes() / 64));
        this.rate = new TransferQueue(ports.downloadBytesPerSecond(), clock, ports.loop());
        this.indexes =
                new DownloadCache<>(
                        ports.pools().apply(NodeMemory.Use.REMOTE_INDEXES),
                        INDEXES_MIN,
                        _ -> {},
                        clock,
                        ports.loop());
        this.blocks =
                new DownloadCache<>(
                        ports.pools().apply(NodeMemory.Use.REMOTE_RECORDS),
                        1,
                        CachedBlock::onEvicted,
                        clock,
                        ports.loop());
    }

    Download<TierIndex> index(String folder, ObjectName name, int length) {
        var part = new Part(folder, name, 0);
        return new Download<>(
                part,
                ENTRY_BYTES + (long) INDEX_EXPANSION * length,
                () ->
                        verified(
                                part.key(),
                                bucket.get(part.key(), 0, length),
                                bytes -> TierIndex.of(bytes, length)));
    }

    Download<CachedBlock> block(String folder, Extent extent) {
        var part = new Part(folder, extent.object(), extent.position());
        return new Download<>(
                part,
                ENTRY_BYTES + extent.length(),
                () ->
                        this.<List<byte[]>, CachedBlock>verified(
                                part.key(),
                                rate.acquire(extent.length())
                                        .<@Nullable List<byte[]>>thenCompose(_ ->
                                                bucket.getParts(
                                                        part.key(),
                                                        extent.position(),
                                                        extent.length(),
                                                        chunks::allocate)),
                                parts -> new CachedBlock(extent, parts, chunks)));
    }

    /** An index, and the producer snapshot that follows it in its object. */
    record WholeIndex(TierIndex index, byte[] producers) {}

    /** Bypasses the cache, so it also proves that this store has the partition's objects. */
    CompletableFuture<WholeIndex> wholeIndex(String folder, TierImage tier) {
        String key = folder + ObjectName.indexOf(tier);
        int length = tier.index().lengthBytes();
        return verified(
                key,
                bucket.get(key),
                bytes -> {
                    TierIndex index = TierIndex.of(bytes, length);
                    byte[] producers = Arrays.copyOfRange(bytes, length, bytes.length);
                    if (!ProducerSnapshot.isIntact(producers)) {
                        throw new IOException("the checksum of its producer state does not match");
                    }
                    return new WholeIndex(index, producers);
                });
    }

    private <B, V> CompletableFuture<V> verified(
            String key, CompletableFuture<@Nullable B> download, Decoder<B, V> decoder) {
        return download.thenCompose(bytes -> {
            if (bytes == null) {
                // A newer leader may have deleted it. Readers must learn that first.
                return check.run()
                        .thenCompose(_ -> refreshMetadata.get())
                        .thenCompose(isCurrent ->
                                CompletableFuture.<V>failedFuture(
                                        new RemoteStorageException(
                                                "the object %s%s is missing"
                                                        .formatted(bucket.url(), key),
                                                isCurrent)));
            }
            try {
                return CompletableFuture.completedFuture(decoder.decode(bytes));
            } catch (IOException e) {
                return CompletableFuture.<V>failedFuture(
                        new RemoteStorageException(
                                "the object %s%s is corrupt: %s"
                                        .formatted(bucket.url(), key, e.getMessage()),
                                true));
            }
        });
    }

    /** Counts and logs a failure that a reader has met. Clients retry many times per second. */
    RemoteStorageException reported(String partition, RemoteStorageException failure) {
        if (failure.isPermanent()) {
            counters.onUnreadable(
                    new TierCounters.Unreadable(
                            partition + ": " + failure.getMessage(), clock.nanoTime()));
        }
        long dueMs = nextLogMs.get();
        long nowMs = clock.stopwatchMs();
        if (nowMs >= dueMs && nextLogMs.compareAndSet(dueMs, nowMs + LOG_INTERVAL_MS)) {
            LOG.atLevel(failure.isPermanent() ? Level.ERROR : Level.WARN)
                    .log("cannot read {} from object storage: {}", partition, failure.getMessage());
        }
        return failure;
    }
}
