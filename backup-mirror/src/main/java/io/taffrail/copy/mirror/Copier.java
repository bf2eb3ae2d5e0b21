package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.TopicChanges.NewTopic;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.mirror.MirrorReport;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import io.taffrail.kernel.runtime.Moment;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the topics of the target and their records equal to the source's, and reports its status.
 * Both {@link Mirror} and {@link Promotion} run one.
 */
final class Copier implements AutoCloseable {

    private static final long LAYOUT_MS = 2_000;
    private static final long SETTINGS_MS = 10_000;

    private final Clusters clusters;
    private final Predicate<String> isSelected;

    private final int workers;
    private final Run run;
    private final Tasks tasks;
    private final PartitionCopies copies;
    private final StatusLog statusLog;
    private final TopicCopy topicCopy;
    private final Set<String> problems = new HashSet<>();
    private final PartStates parts;

    /** Null in a promotion, whose few topics would hide the report of the mirror. */
    private @Nullable Reporter reporter;

    /**
     * What a mirror's reports have in common.
     *
     * @param kinds those that it copies
     */
    record Reporter(UUID mirrorId, String source, long startedMs, List<MirrorReport.Kind> kinds) {}

    // Only the thread that follows the topics uses these.
    private Router.Metadata metadata;
    private long layoutDueMs;
    private long settingsDueMs;

    /** Why the settings of topics were not copied when they were last due. */
    private Map<String, String> staleSettings = Map.of();

    /**
     * @param staysDeleted whether a selected topic was promoted, and must not be created again
     */
    Copier(
            Clusters clusters,
            Router.Metadata metadata,
            Predicate<String> isSelected,
            Predicate<String> staysDeleted,
            int workers,
            Tasks tasks) {
        this.clusters = clusters;
        this.metadata = metadata;
        this.isSelected = isSelected;

        this.workers = workers;
        this.tasks = tasks;
        this.run = clusters.run();
        this.copies = new PartitionCopies(run);
        this.statusLog = new StatusLog(clusters.router(), run);
        this.parts = new PartStates(run, clusters.notes());
        this.topicCopy = new TopicCopy(clusters, isSelected, staysDeleted, statusLog);
        this.layoutDueMs = run.stopwatchMs();
        this.settingsDueMs = run.stopwatchMs();
    }

    PartitionCopies copies() {
        return copies;
    }

    StatusLog statusLog() {
        return statusLog;
    }

    PartStates parts() {
        return parts;
    }

    /**
     * Whether every record that the source had at that time is copied, apart from the partitions
     * that have stopped. Those must be in the status, where a forced promotion finds them.
     */
    boolean hasReached(Moment time) {
        return copies.haveAllTopicsReached(time)
                && copies.views().stream()
                        .filter(PartitionCopies.View::isStopped)
                        .map(each -> statusLog.statuses().get(each.target().topicId()))
                        .allMatch(MirroredTopic::hasStopped);
    }

    void start(@Nullable Reporter reportsAs) {
        statusLog.create();
        statusLog.read();
        reporter = reportsAs;
        if (reportsAs != null) {
            parts.begin(reportsAs.kinds(), statusLog.reports().get(reportsAs.mirrorId()));
        }
        // Compaction at the source can only be recognized with its current settings.
        clusters.source()
                .retry(
                        "copy the topics",
                        () -> {
                            Round first = followTopics();
                            parts.run(MirrorReport.Kind.RECORDS, () -> first);
                            return true;
                        });
        for (int i = 0; i < workers; i++) {
            tasks.start(this::work);
        }
        tasks.repeat(
                "follow the topics",
                PartitionCopies.POLL_MS,
                () -> {
                    if (copies.takeFailures() || run.stopwatchMs() >= layoutDueMs) {
                        parts.run(MirrorReport.Kind.RECORDS, this::followTopics);
                    }
                });
        tasks.repeat("compare a compacted partition", PartitionCopies.POLL_MS, this::audit);
        tasks.repeat(
                "report the status",
                0,
                () -> {
                    // The last report follows the stop.
                    tasks.pause(MirrorStatus.REPORT_INTERVAL_MS);
                    report();
                });
    }

    private void work() {
        while (!tasks.isStopped()) {
            List<CopyStep.Claim> claims = copies.claim(workers);
            if (claims.isEmpty()) {
                copies.awaitWork(tasks::isStopped);
                continue;
            }
            long bytes = new CopyStep(clusters, claims).run(copies::release);
            copies.finish(claims.getFirst());
            run.onCopied(0, bytes);
        }
    }

    private Round followTopics() throws IOException {
        Moment began = run.now();
        layoutDueMs = run.stopwatchMs() + LAYOUT_MS;
        TopicPlan plan;
        try {
            metadata = clusters.router().refresh();
            boolean updatesSettings = run.stopwatchMs() >= settingsDueMs;
            plan = topicCopy.compare(clusters.source().refresh(), metadata, updatesSettings);
            new ErasureCopy(clusters, isSelected, statusLog)
                    .beforeCreating(plan.created.stream().map(NewTopic::name).toList());
            if (topicCopy.apply(plan)) {
                metadata = clusters.router().refresh();
            }
            if (updatesSettings) {
                settingsDueMs = run.stopwatchMs() + SETTINGS_MS;
                staleSettings = plan.stale;
            } else {
                plan.stale.putAll(staleSettings);
            }
        } finally {
            // The leaders of one cluster can change while the other is unavailable.
            Layout source = clusters.source().layout();
            List<MirroredTopic> topics =
                    MirroredTopic.allIn(metadata).stream()
                            .filter(topic ->
                                    !topic.isPromoted()
                                            && topic.isFrom(source)
                                            && isSelected.test(topic.name()))
                            .toList();
            copies.follow(topics, source, clusters.router()::leaderOf, statusLog.statuses());
            copies.wake();
        }
        copies.onFollowed(began);
        return new Round(began.wallMs(), List.copyOf(plan.problems().keySet()), plan.delays);
    }

    private void audit() {
        while (!tasks.isStopped()) {
            PartitionCopies.Audit audit = copies.beginAudit();
            if (audit == null) {
                return;
            }
            Comparison.Result result = null;
            try {
                result = new Comparison(clusters, audit.source(), audit.target(), true).compare();
            } finally {
                copies.endAudit(audit, result);
            }
        }
    }

    private void report() {
        Map<UUID, MirrorStatus> statuses = copies.statuses(run.now(), statusLog.read());
        Reporter as = reporter;
        if (as != null) {
            statusLog.write(
                    as.mirrorId(),
                    new MirrorReport(
                            run.nowMs(),
                            as.startedMs(),
                            as.source(),
                            List.copyOf(statuses.keySet()),
                            statuses.isEmpty()
                                    ? parts.withoutTopics()
                                    : parts.parts(clusters.router().image().rulesLevel())));
        }
        statusLog.write(statuses);
        copies.onReported(statuses);
        Set<String> current = new LinkedHashSet<>();
        for (PartitionCopies.View view : copies.views()) {
            Problem problem = view.problem();
            if (problem != null) {
                current.add(TopicStatus.describe(view.target(), problem));
            }
        }
        problems.stream().filter(each -> !current.contains(each)).forEach(clusters.notes()::forget);
        current.forEach(clusters.notes()::add);
        problems.clear();
        problems.addAll(current);
        long lag =
                statuses.values().stream()
                        .flatMap(each -> each.partitions().stream())
                        .mapToLong(each -> each.lagRecords().orElse(0))
                        .sum();
        run.progress()
                .describe(
                        "mirroring %d of the source's topics, %d records behind"
                                .formatted(statuses.size(), lag));
    }

    @Override
    public void close() {
        tasks.stop();
        copies.wake();
        tasks.awaitThreads();
    }
}
