package io.taffrail.broker.tier;

import io.taffrail.broker.storage.log.Retention;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Applies the limits for both tiers to the uploaded blocks, oldest first. */
public final class TierRetention {
    private TierRetention() {}

    /**
     * Completes with the tier without its expired blocks, or with the same tier if nothing changes.
     * It downloads nothing unless a limit is exceeded or the tier must be recounted.
     *
     * @param localBytes the size of the records that are not uploaded
     * @param executor repeats the work after each download
     */
    public static CompletableFuture<TierImage> apply(
            RemoteLog remote,
            Retention.Limits limits,
            long localBytes,
            long nowMs,
            Executor executor) {
        TierImage tier = remote.tier();
        if (limits.expires(tier.maxTimestamp(), localBytes, nowMs)) {
            // Without a download, so that a low limit frees a full disk while the store is
            // unavailable.
            return CompletableFuture.completedFuture(
                    TierImage.empty(tier.version() + 1, tier.endOffset()));
        }
        boolean isDue =
                tier.oldestMs() == TierImage.UNKNOWN
                        || limits.expires(tier.oldestMs(), tier.sizeBytes() + localBytes, nowMs);
        return isDue
                ? RemoteLog.whenLoaded(() -> retained(remote, limits, localBytes, nowMs), executor)
                : CompletableFuture.completedFuture(tier);
    }

    private static TierImage retained(
            RemoteLog remote, Retention.Limits limits, long localBytes, long nowMs)
            throws IOException {
        TierImage tier = remote.tier();
        var left = new ArrayDeque<>(remote.extents());
        long bytes = left.stream().mapToLong(Extent::sizeBytes).sum();
        boolean hasDropped = false;
        while (!left.isEmpty()) {
            Extent first = left.removeFirst();
            bytes -= first.sizeBytes();
            if (limits.expires(first.newestMs(), bytes + localBytes, nowMs)) {
                hasDropped = true;
            } else if (first.isPage()) {
                for (Extent block : remote.blocksOf(first).reversed()) {
                    left.addFirst(block);
                    bytes += block.sizeBytes();
                }
            } else {
                return hasDropped || tier.oldestMs() == TierImage.UNKNOWN
                        ? tier.recounted(
                                hasDropped ? first.startOffset() : tier.startOffset(),
                                bytes + first.sizeBytes(),
                                first.newestMs())
                        : tier;
            }
        }
        return TierImage.empty(tier.version() + 1, tier.endOffset());
    }
}
