package io.taffrail.broker.tier;

import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TierChange;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The part of tiered storage that all partitions of a broker share. Without a bucket it starts no
 * thread, timer or request. Thread-safe.
 */
public final class Tiering {
    private static final int UPLOADS_AT_ONCE = 8;
    private static final int CHORES_AT_ONCE = 4;

    final TierPorts ports;
    final ClusterBucket bucket;
    final Downloads downloads;
    final BucketWatch watch;
    final SharedPool uploadMemory;
    final UploadWindow uploadWindow;
    final UploadBuffers uploadBuffers;
    final TransferQueue uploadRate;

    /** For sweeps and new replicas, which each hold a listing or an index. */
    final Permits chores;

    private final @Nullable Bucket store;
    private final TierCounters counters = new TierCounters();
    private final Permits uploads;
    private final TierCommits commits;
    private final DeletedTopics deletedTopics;

    /**
     * @param store null if the broker has none
     */
    public Tiering(@Nullable Bucket store, TierPorts ports) {
        this.store = store;
        this.ports = ports;
        this.bucket =
                new ClusterBucket(
                        store, ports.localId(), ports.image().get().clusterId(), counters);
        var check = new StoreCheck(bucket, ports.image());
        this.downloads = new Downloads(bucket, check, ports, counters);
        this.watch = new BucketWatch(bucket, check, ports, this::afterRound);
        this.deletedTopics = new DeletedTopics(bucket, watch, ports);
        this.uploadMemory = ports.pools().apply(NodeMemory.Use.UPLOADS);
        this.uploadBuffers = new UploadBuffers(uploadMemory.bytesMax());
        this.uploadWindow = new UploadWindow(ports.clock());
        this.uploadRate =
                new TransferQueue(ports.uploadBytesPerSecond(), ports.clock(), ports.loop());
        this.uploads = new Permits(UPLOADS_AT_ONCE, ports.loop()::execute);
        this.chores = new Permits(CHORES_AT_ONCE, ports.loop()::execute);
        this.commits = new TierCommits(ports);
    }

    public boolean hasStore() {
        return store != null;
    }

    /** What the broker declares as its store. Call only if it has one. */
    public String storeAddress() {
        return Objects.requireNonNull(store).address();
    }

    /** Call once the broker is registered. */
    public void begin() {
        if (hasStore()) {
            watch.begin();
        }
    }

    private void afterRound() {
        deletedTopics.sweep();
    }

    /**
     * Call on the loop that applies the metadata, after the partitions have been sent the image.
     */
    public void follow(MetadataImage image) {
        commits.follow(image);
    }

    /** See {@link TierCommits#commit}. */
    public CompletableFuture<Void> commit(TierChange change) {
        return commits.commit(change);
    }

    public Permits uploads() {
        return uploads;
    }

    /** Whether {@link #uploadObstacle} is known for these brokers. */
    public boolean isChecked(List<Integer> isr) {
        return !hasStore() || watch.failure() != null || isr.stream().allMatch(watch::hasChecked);
    }

    /** The other stores that registered brokers have declared, by broker. */
    private Map<Integer, String> otherStores() {
        Map<Integer, String> stores = TierConfigs.stores(ports.image().get());
        stores.values().removeIf(storeAddress()::equals);
        stores.remove(ports.localId());
        return stores;
    }

    /**
     * Why a partition with these in-sync replicas must not upload, or null. A replica that uses a
     * different store would lose the records when it is elected, and so would a cluster that is
     * moving to one.
     */
    public @Nullable String uploadObstacle(List<Integer> isr) {
        Set<Integer> users = watch.brokers();
        if (users == null || (watch.failure() != null && !users.containsAll(isr))) {
            return hasStore()
                    ? Objects.requireNonNullElse(
                            watch.failure(), "the object store has not responded yet")
                    : bucket.noStore();
        }
        Map<Integer, String> others = otherStores();
        // A new mark proves that another address leads to the same store.
        others.keySet().removeAll(watch.renewing());
        if (!others.isEmpty()) {
            return "broker %d has the store %s, but others were last started with %s: restart all brokers with the same %s, and unregister those that will not return"
                    .formatted(ports.localId(), storeAddress(), others, TierConfigs.URL);
        }
        List<Integer> absent = isr.stream().filter(id -> !users.contains(id)).toList();
        return absent.isEmpty()
                ? null
                : "brokers %s have not written to %s: give all brokers the same %s, with a bucket or a shared file system"
                        .formatted(absent, bucket.url(), TierConfigs.URL);
    }

    /** Whether no other cluster was recently found to use this cluster's objects. */
    public boolean mayDelete() {
        return watch.mayDelete();
    }

    /** Whether a deletion ended only because {@link #mayDelete} became false. */
    public static boolean isPaused(Throwable failure) {
        return failure instanceof CancellationException
                || failure.getCause() instanceof CancellationException;
    }

    /** Whether a check of the store has succeeded, and the last one has not failed. */
    public boolean isUp() {
        return watch.brokers() != null && failure() == null;
    }

    /** Why this broker cannot use the store, or null. */
    public @Nullable String failure() {
        String ofWatch = watch.failure();
        return ofWatch != null ? ofWatch : deletedTopics.failure();
    }

    /** What shows that a copy of this cluster uses the same objects, with the remedy; or null. */
    public @Nullable String rival() {
        return watch.rival();
    }

    public TierCounters counters() {
        return counters;
    }

    public TierLimits limits() {
        return ports.limits();
    }

    public long intervalMs() {
        return ports.intervalMs().getAsLong();
    }

    public void close() {
        if (store != null) {
            store.close();
        }
        downloads.blocks.clear();
        downloads.indexes.clear();
    }
}
