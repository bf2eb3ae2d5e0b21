package io.taffrail.broker.tier;

import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.objectstore.Listing;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Deletes the objects of a partition that its tier does not use, one page of a listing at a time.
 *
 * <p>An object of this leader's epoch or an earlier one can enter the tier only through a commit of
 * this leader. A step is therefore safe as long as none of its uploads is running or undecided,
 * even if it has been replaced without knowing it.
 */
public final class Sweep {
    private final long checkedEndOffset;
    private String after = "";

    /**
     * @param checkedEndOffset earlier sweeps have checked the objects up to this offset, so that
     *     only their expiry matters
     */
    public Sweep(long checkedEndOffset) {
        this.checkedEndOffset = checkedEndOffset;
    }

    /**
     * Completes with whether more steps are needed.
     *
     * @param remote at least as new as the leader epoch
     */
    public CompletableFuture<Boolean> step(RemoteLog remote, int leaderEpoch, Executor executor) {
        Tiering tiering = remote.partition().tiering;
        String folder = remote.partition().folder;
        return tiering.chores.run(() ->
                tiering.bucket
                        .list(folder, after)
                        .thenComposeAsync(
                                listing -> {
                                    var left = new ArrayDeque<>(listing.names());
                                    var unused = new ArrayList<String>();
                                    return RemoteLog.whenLoaded(
                                                    () -> select(remote, leaderEpoch, left, unused),
                                                    executor)
                                            .thenCompose(
                                                    names -> tiering.watch.delete(folder, names))
                                            .thenApply(_ -> advance(remote.tier(), listing));
                                },
                                executor));
    }

    /** Keeps its progress in the two collections, because each download interrupts it. */
    private List<String> select(
            RemoteLog remote, int leaderEpoch, Deque<String> left, List<String> unused)
            throws IOException {
        // If the index is missing, the other objects may be the only way to recover the records.
        var _ = remote.index();
        for (; !left.isEmpty(); left.removeFirst()) {
            ObjectName name = ObjectName.parse(left.getFirst());
            if (name != null
                    && name.leaderEpoch() <= leaderEpoch
                    && (!name.toString().equals(left.getFirst()) || !isUsed(remote, name))) {
                unused.add(left.getFirst());
            }
        }
        return unused;
    }

    private boolean isUsed(RemoteLog remote, ObjectName name) throws IOException {
        TierImage tier = remote.tier();
        if (tier.isEmpty() || name.endOffset() <= tier.startOffset()) {
            return false;
        }
        return switch (name.kind()) {
            case INDEX -> name.equals(ObjectName.indexOf(tier));
            case PAGE -> startsWith(Extent.from(remote.extents(), name.endOffset() - 1), name);
            case RECORDS -> isChecked(tier, name) || mayBeListed(remote, name);
        };
    }

    /** A lost page must not keep the other objects from being deleted. */
    private static boolean mayBeListed(RemoteLog remote, ObjectName records) throws IOException {
        try {
            return startsWith(remote.blocksFrom(records.endOffset() - 1), records);
        } catch (RemoteStorageException e) {
            if (e.isPermanent()) {
                return true;
            }
            throw e;
        }
    }

    private static boolean startsWith(List<Extent> extents, ObjectName name) {
        return !extents.isEmpty() && extents.getFirst().object().equals(name);
    }

    private boolean isChecked(TierImage tier, ObjectName name) {
        return name.endOffset() > tier.startOffset()
                && name.endOffset() <= Math.min(checkedEndOffset, tier.endOffset());
    }

    private boolean advance(TierImage tier, Listing listing) {
        if (!listing.names().isEmpty()) {
            after = listing.names().getLast();
            ObjectName last = ObjectName.parse(after);
            if (last != null && last.kind() != ObjectName.Kind.INDEX && isChecked(tier, last)) {
                after = last.kind().from(checkedEndOffset + 1);
            }
        }
        return listing.hasMore();
    }
}
