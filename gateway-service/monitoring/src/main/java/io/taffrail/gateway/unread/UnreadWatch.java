package io.taffrail.gateway.unread;

import io.taffrail.gateway.alerts.ClusterNotices;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.wire.ExpiredRange;
import io.taffrail.protocol.wire.GatewayNoticesResponse.Notice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Runs this gateway's checks for unread records. */
public final class UnreadWatch {
    /** The interval of {@link #check}. A coordinator remembers replaced offsets only briefly. */
    public static final long INTERVAL_MS = 1_000;

    private static final long RISKS_INTERVAL_MS = 4_000;

    /** Keeps the share of a core constant as the number of lagging partitions grows. */
    private static final long RISKS_MS_PER_POSITION = 3;

    private static final int NOTICES_MAX = 20;

    private final int nodeId;
    private final UnreadSources sources;
    private final ExpiryFeed feed;
    private final LossOutbox outbox;
    private final AssumedPositions assumed;
    private final GroupLosses losses;
    private final RecentDeletions deletions = new RecentDeletions();
    private final LogGrowth growth;
    private final GroupRisks groups;
    private final QueueRisks queues;
    private long nextRisksMs = Long.MIN_VALUE;
    private volatile List<Notice> notices = List.of();
    private volatile int riskCount;

    public UnreadWatch(int nodeId, UnreadSources sources) {
        this.nodeId = nodeId;
        this.sources = sources;
        feed = new ExpiryFeed(sources.brokers());
        outbox = new LossOutbox(sources.operations());
        assumed = new AssumedPositions(nodeId, sources);
        losses = new GroupLosses(sources, assumed, outbox);
        growth = new LogGrowth(sources);
        groups = new GroupRisks(sources, assumed, growth);
        queues = new QueueRisks(sources, growth, deletions, outbox);
    }

    /** The most urgent warnings. Thread-safe. */
    public List<Notice> notices() {
        return notices;
    }

    /** The number of all warnings. Thread-safe. */
    public int riskCount() {
        return riskCount;
    }

    /** Blocks. Used by one thread. */
    public void check() {
        MetadataImage image = sources.metadata().image();
        if (image.gateways().isEmpty()) {
            return;
        }
        if (!outbox.isFull()) {
            feed.next(image).forEach(range -> accept(image, range));
            losses.check(sources.metadata().image());
        }
        outbox.send(sources.metadata().image(), sources.clock().stopwatchMs());
        if (sources.clock().stopwatchMs() >= nextRisksMs) {
            checkRisks(sources.metadata().image());
            nextRisksMs =
                    sources.clock().stopwatchMs()
                            + RISKS_INTERVAL_MS
                            + groups.lagging() * RISKS_MS_PER_POSITION;
        }
    }

    private void accept(MetadataImage image, ExpiredRange range) {
        Loss loss = range.loss();
        if (loss.key().kind() == Loss.Kind.UNCOMMITTED) {
            losses.onDeleted(range);
            deletions.add(range);
        } else if (image.gateways().getFirst().id() == nodeId) {
            outbox.add(loss);
        }
    }

    private void checkRisks(MetadataImage image) {
        long nowMs = sources.clock().nowMs();
        var rules = new RiskRules(image, EffectiveConfigs.ofCluster(image), nowMs);
        deletions.forgetDeletedTopics(image);
        growth.refresh(image);
        assumed.refresh(image);
        groups.check(rules);
        queues.check(rules);
        List<Risk> risks =
                Stream.concat(groups.risks().stream(), queues.risks().stream())
                        .sorted(Comparator.comparingLong(Risk::leftMs).thenComparing(Risk::group))
                        .toList();
        List<Notice> urgent =
                new ArrayList<>(
                        risks.stream()
                                .limit(NOTICES_MAX)
                                .map(each -> each.toNotice(nowMs))
                                .toList());
        if (risks.size() > NOTICES_MAX) {
            urgent.add(
                    new Notice(
                            "risk/more/" + nodeId,
                            nowMs,
                            ClusterNotices.UNREAD_AT_RISK,
                            "",
                            "More groups are about to lose records",
                            "Gateway %d has %d warnings, and lists the %d most urgent."
                                    .formatted(nodeId, risks.size(), NOTICES_MAX),
                            "Delete the groups that are no longer needed."));
        }
        queues.letterNotices(image, nowMs).limit(NOTICES_MAX).forEach(urgent::add);
        riskCount = risks.size();
        notices = List.copyOf(urgent);
    }
}
