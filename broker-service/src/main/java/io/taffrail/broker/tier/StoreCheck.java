package io.taffrail.broker.tier;

import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TierImage;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Tells a wrong URL from lost objects. Otherwise a typo would look like data loss, and partitions
 * without uploads would start to use the wrong store. Thread-safe.
 */
final class StoreCheck {
    private final Bucket bucket;
    private final Supplier<MetadataImage> image;
    private volatile boolean hasPassed;

    StoreCheck(Bucket bucket, Supplier<MetadataImage> image) {
        this.bucket = bucket;
        this.image = image;
    }

    /**
     * Fails if the cluster has uploaded records, but the store has no topic of it. One success
     * lasts.
     */
    CompletableFuture<Void> run() {
        if (hasPassed || image.get().tiers().values().stream().allMatch(TierImage::isEmpty)) {
            hasPassed = true;
            return CompletableFuture.completedFuture(null);
        }
        return bucket.list(DeletedTopics.FOLDER, "")
                .thenCompose(listing -> {
                    if (listing.names().isEmpty()) {
                        return CompletableFuture.failedFuture(
                                new RemoteStorageException(
                                        "%s has none of this cluster's uploaded records: check %s, or copy the objects there. If they are lost, purge or delete the tiered topics"
                                                .formatted(bucket.url(), TierConfigs.URL),
                                        false));
                    }
                    hasPassed = true;
                    return CompletableFuture.completedFuture(null);
                });
    }
}
