package io.taffrail.broker.tier;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out who else uses the cluster's folder. Every broker renews a {@link BrokerMark} there, and
 * reads the others.
 *
 * <p>A copy of a cluster's disks has the same cluster ID, and needs the same objects. Nothing is
 * deleted while there is a mark of a process that is not registered here. A mark that is no longer
 * renewed is removed. One that is renewed, or belongs to a different history, proves a copy. That
 * is recorded in the folder, and stops all deletions until an operator removes the record.
 *
 * <p>Rounds run on one loop; the other methods are thread-safe.
 */
final class BucketWatch {
    static final String FOLDER = Bucket.MARKS;

    private static final Logger LOG = LoggerFactory.getLogger(BucketWatch.class);
    private static final int VALID_INTERVALS = 2;
    private static final long RETRY_MS = 2_000;
    private static final int DELETES_AT_ONCE = 8;

    private final Bucket bucket;
    private final StoreCheck check;
    private final TierPorts ports;
    private final Loop loop;
    private final Runnable afterRound;

    private MarkReview review = MarkReview.NONE;

    /** The active brokers without a mark in the last listing. */
    private Set<Integer> absent = Set.of();

    /** Those that had none in the listing before it either, so they have not just started. */
    private volatile Set<Integer> strangers = Set.of();

    /** The marks of the first listing, which may have been copied here from another store. */
    private volatile @Nullable Set<BrokerMark> firstMarks;

    private long sequence;
    private volatile Finding finding;

    /**
     * @param marks those of the last listing; null before the first
     * @param mayDeleteUntilMs by the stopwatch
     * @param failure why the last round failed, or null
     * @param rival why another cluster seems to use the folder, or null
     */
    private record Finding(
            @Nullable List<BrokerMark> marks,
            long mayDeleteUntilMs,
            @Nullable String failure,
            @Nullable String rival) {}

    BucketWatch(Bucket bucket, StoreCheck check, TierPorts ports, Runnable afterRound) {
        this.bucket = bucket;
        this.check = check;
        this.ports = ports;
        this.loop = ports.loop();
        this.afterRound = afterRound;
        this.finding = new Finding(null, ports.stopwatchMs(), null, null);
    }

    void begin() {
        loop.execute(this::round);
    }

    private void round() {
        MetadataImage image = ports.image().get();
        long intervalMs = ports.intervalMs().getAsLong();
        var mark =
                new BrokerMark(
                        ports.localId(),
                        ports.incarnationId(),
                        image.recovery().times().lastMs(),
                        intervalMs,
                        sequence++);
        long begunMs = ports.stopwatchMs();
        var names = new ArrayList<String>();
        var _ =
                check.run()
                        .thenCompose(_ -> bucket.put(FOLDER + mark, new byte[0], 0))
                        .thenCompose(_ -> listAll(names))
                        .thenCompose(_ -> ports.refreshMetadata().get())
                        .thenComposeAsync(
                                isCurrent ->
                                        deleteAll(
                                                FOLDER,
                                                onListed(mark, names, image, isCurrent, begunMs)),
                                loop::execute)
                        .thenComposeAsync(_ -> recordCopy(mark), loop)
                        .whenCompleteAsync(
                                (_, failure) -> endRound(failure, intervalMs), loop::execute);
    }

    /** The other cluster may stop at any time, and still need its objects. */
    private CompletableFuture<Void> recordCopy(BrokerMark own) {
        return review.verdict() == MarkReview.Verdict.COPY_FOUND
                ? bucket.put(FOLDER + MarkReview.COPY_RECORD + own, new byte[0], 0)
                        .thenRunAsync(() -> review = review.recorded(), loop)
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> listAll(List<String> names) {
        return bucket.list(FOLDER, names.isEmpty() ? "" : names.getLast())
                .thenCompose(listing -> {
                    names.addAll(listing.names());
                    return listing.hasMore()
                            ? listAll(names)
                            : CompletableFuture.completedFuture(null);
                });
    }

    /**
     * @param isCurrent whether the metadata is newer than the listing
     * @return the marks to remove
     */
    private List<String> onListed(
            BrokerMark own,
            List<String> names,
            MetadataImage before,
            boolean isCurrent,
            long begunMs) {
        review =
                review.next(
                        new MarkReview.Round(
                                own,
                                names,
                                before,
                                ports.image().get(),
                                isCurrent,
                                begunMs,
                                ports.stopwatchMs()));
        List<BrokerMark> marks =
                names.stream().map(BrokerMark::parse).filter(Objects::nonNull).toList();
        firstMarks = firstMarks == null ? Set.copyOf(marks) : firstMarks;
        noteAbsent(activeBrokersExcept(brokersOf(marks)));
        String rival = review.hasCopy() ? rivalMessage() : null;
        if (rival != null && finding.rival == null) {
            LOG.error("{}", rival);
        }
        long validMs =
                review.verdict() == MarkReview.Verdict.ALONE
                        ? VALID_INTERVALS * own.intervalMs()
                        : 0;
        finding = new Finding(marks, begunMs + validMs, finding.failure, rival);
        return review.obsolete();
    }

    private void noteAbsent(Set<Integer> absentNow) {
        strangers = absentNow.stream().filter(absent::contains).collect(Collectors.toSet());
        absent = absentNow;
    }

    private Set<Integer> activeBrokersExcept(Set<Integer> marked) {
        return ports.image().get().brokers().stream()
                .map(NodeImage::id)
                .filter(id -> !marked.contains(id))
                .collect(Collectors.toSet());
    }

    private String rivalMessage() {
        return ("no objects are deleted, because a copy of this cluster has used the same object store:"
                        + " when the other cluster is gone for good, delete everything in %s%s")
                .formatted(bucket.url(), FOLDER);
    }

    private void endRound(@Nullable Throwable failure, long intervalMs) {
        Finding last = finding;
        String why = failure == null ? null : RemoteStorageException.of(failure).getMessage();
        if (why != null && last.failure == null) {
            LOG.warn("the object store is unavailable, and will be retried: {}", why);
        } else if (why == null && last.failure != null) {
            LOG.info("the object store is available again");
        }
        finding = new Finding(last.marks, last.mayDeleteUntilMs, why, last.rival);
        awaitRound(intervalMs);
        afterRound.run();
    }

    /**
     * The next round starts early after a failure, or if a broker has no mark: uploads wait for it.
     */
    private void awaitRound(long remainingMs) {
        long stepMs = Math.min(remainingMs, RETRY_MS);
        loop.schedule(
                stepMs,
                () -> {
                    Finding last = finding;
                    if (stepMs < remainingMs
                            && last.failure == null
                            && last.marks != null
                            && activeBrokersExcept(brokersOf(last.marks)).isEmpty()) {
                        awaitRound(remainingMs - stepMs);
                    } else {
                        round();
                    }
                });
    }

    /**
     * Whether it is known if the broker uses this store. One that has just started may not have a
     * mark.
     */
    boolean hasChecked(int brokerId) {
        Set<Integer> marked = brokers();
        return marked != null && (marked.contains(brokerId) || strangers.contains(brokerId));
    }

    /** The brokers that are known to use this store; null until the first listing. */
    @Nullable Set<Integer> brokers() {
        List<BrokerMark> marks = finding.marks;
        return marks == null ? null : brokersOf(marks);
    }

    /** The brokers that have written a mark here while this one was watching. */
    Set<Integer> renewing() {
        List<BrokerMark> marks = finding.marks;
        Set<BrokerMark> first = firstMarks;
        return marks == null || first == null
                ? Set.of()
                : brokersOf(marks.stream().filter(mark -> !first.contains(mark)).toList());
    }

    /** Only a broker's current process counts, because an earlier one may have had another URL. */
    private Set<Integer> brokersOf(List<BrokerMark> marks) {
        MetadataImage image = ports.image().get();
        return marks.stream()
                .filter(mark -> mark.isRegistered(image))
                .map(BrokerMark::nodeId)
                .collect(Collectors.toSet());
    }

    @Nullable String failure() {
        return finding.failure;
    }

    @Nullable String rival() {
        return finding.rival;
    }

    boolean mayDelete() {
        return ports.stopwatchMs() - finding.mayDeleteUntilMs < 0;
    }

    /** Deletes objects. It is cancelled as soon as another cluster may need them. */
    CompletableFuture<Void> delete(String folder, List<String> names) {
        return inLanes(
                names,
                name ->
                        mayDelete()
                                ? bucket.delete(folder + name)
                                : CompletableFuture.failedFuture(new CancellationException()));
    }

    private CompletableFuture<Void> deleteAll(String folder, List<String> names) {
        return inLanes(names, name -> bucket.delete(folder + name));
    }

    private static CompletableFuture<Void> inLanes(
            List<String> names, Function<String, CompletableFuture<Void>> request) {
        var lanes = new CompletableFuture<?>[DELETES_AT_ONCE];
        Arrays.fill(lanes, CompletableFuture.completedFuture(null));
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            lanes[i % lanes.length] = lanes[i % lanes.length].thenCompose(_ -> request.apply(name));
        }
        return CompletableFuture.allOf(lanes);
    }
}
