package io.taffrail.broker.tier;

import io.taffrail.broker.tier.TierCounters.Request;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.objectstore.Listing;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The folder of one cluster in a {@link Bucket}. It counts requests, and its errors name the
 * object. Thread-safe.
 */
final class ClusterBucket implements Bucket {
    private final @Nullable Bucket bucket;
    private final int localId;
    private final String folder;
    private final TierCounters counters;

    /**
     * @param bucket null if this broker has none; every call then fails
     */
    ClusterBucket(@Nullable Bucket bucket, int localId, String clusterId, TierCounters counters) {
        this.bucket = bucket;
        this.localId = localId;
        this.folder = clusterId + "/";
        this.counters = counters;
    }

    @Override
    public CompletableFuture<Void> put(String key, byte[] bytes, int length) {
        return call(Request.PUT, key, store -> store.put(folder + key, bytes, length))
                .thenRun(() -> counters.onUploaded(length));
    }

    @Override
    public CompletableFuture<byte @Nullable []> get(String key) {
        return download(key, store -> store.get(folder + key));
    }

    @Override
    public CompletableFuture<byte @Nullable []> get(String key, long position, int length) {
        return download(key, store -> store.get(folder + key, position, length));
    }

    @Override
    public CompletableFuture<@Nullable List<byte[]>> getParts(
            String key, long position, int length, IntFunction<List<byte[]>> memory) {
        return this.<@Nullable List<byte[]>>call(
                        Request.GET,
                        key,
                        store -> store.getParts(folder + key, position, length, memory))
                .whenComplete((parts, _) ->
                        counters.onDownloaded(parts == null ? 0 : Chunks.sizeOf(parts)));
    }

    private CompletableFuture<byte @Nullable []> download(
            String key, Function<Bucket, CompletableFuture<byte @Nullable []>> request) {
        return call(Request.GET, key, request)
                .whenComplete(
                        (bytes, _) -> counters.onDownloaded(bytes == null ? 0 : bytes.length));
    }

    @Override
    public CompletableFuture<Listing> list(String prefix, String after) {
        return call(Request.LIST, prefix, store -> store.list(folder + prefix, after));
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return call(Request.DELETE, key, store -> store.delete(folder + key));
    }

    private <T extends @Nullable Object> CompletableFuture<T> call(
            Request kind, String key, Function<Bucket, CompletableFuture<T>> request) {
        if (bucket == null) {
            return CompletableFuture.failedFuture(new RemoteStorageException(noStore(), false));
        }
        counters.onRequest(kind);
        return request.apply(bucket)
                .exceptionallyCompose(failure -> {
                    counters.onError(kind);
                    return CompletableFuture.failedFuture(
                            new RemoteStorageException(
                                    "cannot %s %s: %s"
                                            .formatted(
                                                    kind.label(),
                                                    url() + key,
                                                    RemoteStorageException.of(failure)
                                                            .getMessage()),
                                    false));
                });
    }

    String noStore() {
        return "broker %d has no object store: restart it with %s"
                .formatted(localId, TierConfigs.URL);
    }

    @Override
    public String url() {
        return (bucket == null ? "" : bucket.url()) + folder;
    }
}
