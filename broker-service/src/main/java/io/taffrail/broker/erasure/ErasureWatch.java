package io.taffrail.broker.erasure;

import io.taffrail.broker.logdirs.LogDirStore;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureProgress;
import io.taffrail.kernel.metadata.ErasureReport;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Checks this broker's share of the erasures while the metadata has any, and sends what has changed
 * to the controller. A lost report is sent again, because the metadata then still differs.
 */
public final class ErasureWatch {

    private static final long BUSY_MS = 500;

    /** While only an operator, another broker or time can change anything. */
    private static final long WAITING_MS = 5_000;

    private final int localId;
    private final Loop loop;
    private final Clock clock;
    private final Partitions partitions;
    private final LogDirStore logs;
    private final LocalErasures local;
    private final Function<List<ErasureReport>, CompletableFuture<?>> controller;
    private final AtomicBoolean isWoken = new AtomicBoolean();

    // Owned by the loop.
    private long timer;
    private long checkedSequence;
    private long sentMs = Long.MIN_VALUE;
    private boolean isSending;
    private boolean isErasingJournals;

    /**
     * @param loop the one that erases the journals
     * @param controller sends reports; it reviews the erasures even if there are none
     */
    public ErasureWatch(
            int localId,
            Loop loop,
            Clock clock,
            Partitions partitions,
            LogDirStore logs,
            LocalErasures.Cleaner cleaner,
            Function<List<ErasureReport>, CompletableFuture<?>> controller) {
        this.localId = localId;
        this.loop = loop;
        this.clock = clock;
        this.partitions = partitions;
        this.logs = logs;
        this.local = new LocalErasures(localId, partitions, logs.remains(), cleaner);
        this.controller = controller;
    }

    /** Call after the partitions have applied an image. Thread-safe. */
    public void onImage() {
        if (!partitions.image().erasures().all().isEmpty() && !isWoken.getAndSet(true)) {
            loop.execute(() -> {
                isWoken.set(false);
                if (partitions.image().erasures().lastSequence() > checkedSequence) {
                    check();
                }
            });
        }
    }

    private void check() {
        MetadataImage image = partitions.image();
        checkedSequence = image.erasures().lastSequence();
        List<ErasureReport> reports = local.check(image);
        eraseJournals();
        List<ErasureReport> news = reports.stream().filter(each -> isNews(each, image)).toList();
        if (!isSending && (!news.isEmpty() || needsReview(image))) {
            isSending = true;
            sentMs = clock.stopwatchMs();
            var _ =
                    controller
                            .apply(news)
                            .whenComplete((_, _) -> loop.execute(() -> isSending = false));
        }
        long current = ++timer;
        if (!image.erasures().all().isEmpty()) {
            loop.schedule(
                    reports.stream().anyMatch(each -> each.reason().isEmpty())
                            ? BUSY_MS
                            : WAITING_MS,
                    () -> {
                        if (timer == current) {
                            check();
                        }
                    });
        }
    }

    /** In steps, so that the loop's other tasks can run. */
    private void eraseJournals() {
        if (!isErasingJournals && local.awaitsJournals() && logs.eraseDeleted()) {
            isErasingJournals = true;
            loop.schedule(
                    0,
                    () -> {
                        isErasingJournals = false;
                        eraseJournals();
                    });
        }
    }

    /** Every report is an entry in the metadata log, so percentages are sent less often. */
    private boolean isNews(ErasureReport report, MetadataImage image) {
        return image.erasures().find(report.sequence()) instanceof Erasure erasure
                && erasure.progress().of(localId) instanceof ErasureReport known
                && (known.stage() != report.stage()
                        || !known.reason().equals(report.reason())
                        || (known.percent() != report.percent()
                                && sentMs < clock.stopwatchMs() - 2_000));
    }

    /** A broker that an erasure waits for has been fenced or removed, or an erasure has expired. */
    private boolean needsReview(MetadataImage image) {
        long nowMs = clock.nowMs();
        for (Erasure each : image.erasures().all()) {
            ErasureProgress progress = each.progress();
            if (each.isExpired(nowMs)
                    || (!progress.isComplete()
                            && !progress.reviewed(image, nowMs).equals(progress))) {
                return true;
            }
        }
        return false;
    }
}
