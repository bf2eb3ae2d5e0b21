package io.taffrail.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.read.LogView;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.objectstore.Listing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The tiered storage of broker 1, with a bucket in memory that responds after 10 ms. */
final class TierFixture implements Bucket {
    static final UUID INCARNATION = new UUID(0, 1);
    static final long INTERVAL_MS = 30_000;

    final VirtualTime time = new VirtualTime();
    final NavigableMap<String, byte[]> objects = new TreeMap<>();
    final List<String> downloads = new ArrayList<>();
    final Map<NodeMemory.Use, SharedPool> pools = new EnumMap<>(NodeMemory.Use.class);
    final Tiering tiering;
    boolean hasController = true;
    long uploadLimit = Long.MAX_VALUE;
    long downloadLimit = Long.MAX_VALUE;

    /** The bytes per second that uploads share. One that takes over 40 seconds fails. */
    long uplink = Long.MAX_VALUE;

    Predicate<String> rejectsPut = _ -> false;
    private long uplinkFreeMs;
    MetadataImage image = MetadataImage.EMPTY.evolve(new MetadataEvent.ClusterCreated("c"), 1);

    TierFixture(TierLimits limits, long poolBytes) {
        tiering =
                new Tiering(
                        this,
                        new TierPorts(
                                1,
                                INCARNATION,
                                time,
                                time,
                                time::execute,
                                new AtomicLong()::incrementAndGet,
                                use -> pools.computeIfAbsent(use, _ -> new SharedPool(poolBytes)),
                                limits,
                                () -> image,
                                () -> CompletableFuture.completedFuture(hasController),
                                _ -> new CompletableFuture<>(),
                                () -> INTERVAL_MS,
                                () -> uploadLimit,
                                () -> downloadLimit));
    }

    RemotePartition partition(int number) {
        return new RemotePartition(tiering, new UUID(0, 0), number, "events-" + number, () -> {});
    }

    /** Uploads a whole log to an empty tier. */
    RemoteLog upload(int partition, LogView log) {
        var remote = new RemoteLog(partition(partition), TierImage.NONE);
        return new RemoteLog(
                remote.partition(),
                await(new Upload(remote, log, log.endOffset(), 0).run(Long.MAX_VALUE)));
    }

    /** The block with that offset, once it has been downloaded. */
    Block read(RemoteLog remote, long offset) {
        return await(
                RemoteLog.whenLoaded(
                        () -> remote.blockAt(offset, remote.tier().endOffset()), time::execute));
    }

    <T> T await(CompletableFuture<T> result) {
        for (int ms = 0; ms < 600_000 && !result.isDone(); ms++) {
            time.pass(1);
        }
        assertThat(result).isDone();
        return result.join();
    }

    private <T> CompletableFuture<T> later(Supplier<T> effect) {
        var response = new CompletableFuture<T>();
        time.schedule(10, () -> response.complete(effect.get()));
        return response;
    }

    @Override
    public CompletableFuture<Void> put(String key, byte[] bytes, int length) {
        long nowMs = time.stopwatchMs();
        long sendingMs = Math.max(0, uplinkFreeMs - nowMs) + length * 1_000L / uplink;
        uplinkFreeMs = nowMs + Math.min(sendingMs, 40_000);
        boolean fails = sendingMs > 40_000 || rejectsPut.test(key);
        var response = new CompletableFuture<Void>();
        time.schedule(
                10 + Math.min(sendingMs, 40_000),
                () -> {
                    if (fails) {
                        response.completeExceptionally(new IOException("the upload fails"));
                    } else {
                        objects.put(key, Arrays.copyOf(bytes, length));
                        response.complete(null);
                    }
                });
        return response;
    }

    @Override
    public CompletableFuture<byte[]> get(String key) {
        return get(key, 0, Integer.MAX_VALUE);
    }

    @Override
    public CompletableFuture<byte[]> get(String key, long position, int length) {
        downloads.add(key);
        return later(() -> {
            byte[] bytes = objects.get(key);
            return bytes == null
                    ? null
                    : Arrays.copyOfRange(
                            bytes, (int) position, (int) Math.min(bytes.length, position + length));
        });
    }

    @Override
    public CompletableFuture<Listing> list(String prefix, String after) {
        return later(() ->
                new Listing(
                        objects.tailMap(prefix + after, false).keySet().stream()
                                .filter(key -> key.startsWith(prefix))
                                .map(key -> key.substring(prefix.length()))
                                .toList(),
                        false));
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return later(() -> objects.remove(key)).thenRun(() -> {});
    }

    @Override
    public String url() {
        return "memory:///";
    }
}
