package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.TopicChanges;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
    private final TopicChanges changes;
    private final Set<String> problems = new HashSet<>();
    private volatile Map<UUID, MirrorStatus> reported = Map.of();

    /** Why the first of the selected topics that have no copy is not copied. */
    private volatile @Nullable String omitted;

    // Only the thread that follows the topics uses these.
    private Router.Metadata metadata;
    private long layoutDueMs;
    private long settingsDueMs;

    Copier(
            Clusters clusters,
            Router.Metadata metadata,
            Predicate<String> isSelected,
            int workers,
            Tasks tasks) {
        this.clusters = clusters;
        this.metadata = metadata;
        this.isSelected = isSelected;
        this.workers = workers;
        this.tasks = tasks;
        this.run = clusters.run();
        this.copies = new PartitionCopies(run);
        this.statusLog = new StatusLog(clusters.router());
        this.changes = new TopicChanges(clusters.router());
        this.layoutDueMs = run.stopwatchMs();
        this.settingsDueMs = run.stopwatchMs();
    }

    PartitionCopies copies() {
        return copies;
    }

    void start() {
        statusLog.create();
        reported = statusLog.read();
        // Compaction at the source can only be recognized with its current settings.
        clusters.source()
                .retry(
                        "copy the topics",
                        () -> {
                            followTopics();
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
                        followTopics();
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
            List<CopyStep.Item> items = copies.claim(workers);
            if (items.isEmpty()) {
                copies.awaitWork(tasks::isStopped);
                continue;
            }
            long bytes = new CopyStep(clusters, items).run(copies::release);
            copies.finish(items.getFirst());
            run.onCopied(0, bytes);
        }
    }

    private void followTopics() throws IOException {
        layoutDueMs = run.stopwatchMs() + LAYOUT_MS;
        try {
            metadata = clusters.router().refresh();
            boolean updatesSettings = run.stopwatchMs() >= settingsDueMs;
            if (apply(plan(clusters.source().refresh(), metadata, updatesSettings))) {
                metadata = clusters.router().refresh();
            }
            settingsDueMs = updatesSettings ? run.stopwatchMs() + SETTINGS_MS : settingsDueMs;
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
            copies.follow(topics, source, clusters.router()::leaderOf, reported);
            copies.wake();
        }
    }

    /**
     * @param updatesSettings whether to read the settings of the topics that exist, too
     */
    TopicPlan plan(Layout source, Router.Metadata target, boolean updatesSettings)
            throws IOException {
        List<PublicCluster.Topic> topics =
                source.topics().values().stream()
                        .filter(topic ->
                                !TopicPlan.isInternal(topic.name())
                                        && isSelected.test(topic.name()))
                        .toList();
        List<String> described =
                topics.stream()
                        .map(PublicCluster.Topic::name)
                        .filter(name -> updatesSettings || target.image().topic(name) == null)
                        .toList();
        return new TopicPlan(source, topics, clusters.source().settings(described), target);
    }

    /** Returns whether it has tried to change anything. */
    private boolean apply(TopicPlan plan) throws IOException {
        Notes notes = clusters.notes();
        plan.notes.forEach(notes::add);
        changes.configure(plan.changed)
                .forEach((topic, why) ->
                        notes.add(
                                "The settings of topic %s are not copied: %s"
                                        .formatted(topic, why)));
        changes.grow(plan.grown)
                .forEach((topic, why) ->
                        notes.add(
                                "The new partitions of topic %s are not copied: %s"
                                        .formatted(topic, why)));
        plan.omitted.putAll(changes.create(plan.created, false));
        List<String> omissions =
                plan.omitted.entrySet().stream()
                        .map(each -> omission(each.getKey(), each.getValue()))
                        .toList();
        omissions.forEach(notes::add);
        omitted = omissions.isEmpty() ? null : omissions.getFirst();
        return !plan.changed.isEmpty() || !plan.grown.isEmpty() || !plan.created.isEmpty();
    }

    static String omission(String topic, String reason) {
        return "Topic %s is not copied: %s".formatted(topic, reason);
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
        reported = statusLog.read();
        Map<UUID, MirrorStatus> statuses = withOmission(copies.statuses(reported));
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

    /** A topic without a copy has no status, so the first partition reports it. */
    private Map<UUID, MirrorStatus> withOmission(Map<UUID, MirrorStatus> statuses) {
        String sentence = omitted;
        UUID first = statuses.keySet().stream().findFirst().orElse(null);
        Map<UUID, MirrorStatus> all = new LinkedHashMap<>(statuses);
        if (sentence != null && first != null) {
            all.computeIfPresent(
                    first, (_, status) -> status.orWith(new Problem(Problem.Kind.OTHER, sentence)));
        }
        return all;
    }

    @Override
    public void close() {
        tasks.stop();
        copies.wake();
        tasks.awaitThreads();
    }
}
