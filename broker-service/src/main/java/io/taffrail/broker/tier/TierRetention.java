package io.taffrail.broker.tier;

import io.taffrail.broker.storage.log.Retention;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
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
        openFirst(remote, left);
        long bytes = left.stream().mapToLong(Extent::sizeBytes).sum();
        boolean hasDropped = false;
        while (!left.isEmpty()) {
            Extent first = left.getFirst();
            if (limits.expires(first.newestMs(), bytes - first.sizeBytes() + localBytes, nowMs)) {
                bytes -= left.removeFirst().sizeBytes();
                hasDropped = true;
            } else if (first.isPage()) {
                openFirst(remote, left);
            } else {
                return hasDropped || tier.oldestMs() == TierImage.UNKNOWN
                        ? tier.recounted(
                                hasDropped ? first.startOffset() : tier.startOffset(),
                                bytes,
                                first.newestMs())
                        : tier;
            }
        }
        return TierImage.empty(tier.version() + 1, tier.endOffset());
    }

    private static void openFirst(RemoteLog remote, Deque<Extent> extents) throws IOException {
        if (!extents.isEmpty()) {
            remote.blocksOf(extents.removeFirst()).reversed().forEach(extents::addFirst);
        }
    }
}
