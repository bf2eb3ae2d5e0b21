package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.PublicCluster.Setting;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.TopicChanges;
import io.taffrail.copy.kafka.TopicChanges.Change;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.ScheduleTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Pauses the source's schedules for a promotion, so that only the target delivers their records.
 * Closing it resumes them, unless they were handed over. Those that were already paused stay paused
 * in both clusters.
 */
final class SourceSchedules implements AutoCloseable {

    /** Gateways learn of the pause, and end the transactions that they have begun. */
    private static final long SETTLE_MS = 2_000;

    private final Clusters clusters;
    private final List<String> running = new ArrayList<>();
    private final List<String> paused = new ArrayList<>();
    private final List<String> pausedEarlier = new ArrayList<>();

    SourceSchedules(Clusters clusters) {
        this.clusters = clusters;
    }

    /** Finds the topics' schedules. Returns a sentence for each that it could not pause. */
    List<String> check(List<MirroredTopic> topics) {
        Layout source = clusters.source().layout();
        List<String> schedules =
                topics.stream()
                        .filter(topic ->
                                ScheduleTopics.is(topic.image()) && topic.in(source) != null)
                        .map(MirroredTopic::name)
                        .toList();
        var settings =
                clusters.source()
                        .retry(
                                "read the settings of the schedules",
                                () -> clusters.source().settings(schedules));
        for (String schedule : schedules) {
            var described = settings.get(schedule);
            boolean isPaused =
                    described != null
                            && !described.hasFailed()
                            && described.value().get(ScheduleConfigs.PAUSED)
                                    instanceof Setting setting
                            && Boolean.parseBoolean(setting.value());
            (isPaused ? pausedEarlier : running).add(schedule);
        }
        return pause(true);
    }

    /** Returns a sentence for each schedule that it could not pause. */
    List<String> pause() {
        // A request that fails can still have taken effect.
        paused.addAll(running);
        List<String> problems = pause(false);
        if (!paused.isEmpty()) {
            clusters.run().sleep(SETTLE_MS);
        }
        return problems;
    }

    private List<String> pause(boolean isDryRun) {
        Router source = clusters.primary().router();
        List<Change> changes =
                running.stream()
                        .map(name ->
                                new Change(name, Map.of(ScheduleConfigs.PAUSED, "true"), Set.of()))
                        .toList();
        return source
                .retry(
                        "pause the schedules",
                        () -> new TopicChanges(source).configure(changes, isDryRun))
                .entrySet()
                .stream()
                .map(each ->
                        "Both clusters would deliver the pending records of topic %s. Set %s=true on %s in the source: %s"
                                .formatted(
                                        ScheduleTopics.targetOf(each.getKey()),
                                        ScheduleConfigs.PAUSED,
                                        each.getKey(),
                                        each.getValue()))
                .toList();
    }

    private static void set(Router cluster, String schedule, boolean isPaused) {
        new Administration(cluster)
                .configure(
                        ConfigResource.topic(schedule),
                        isPaused ? Map.of(ScheduleConfigs.PAUSED, "true") : Map.of(),
                        isPaused ? Set.of() : Set.of(ScheduleConfigs.PAUSED));
    }

    /** From now on, the target may deliver the records. */
    void handOver() {
        for (String schedule : pausedEarlier) {
            set(clusters.router(), schedule, true);
            clusters.notes()
                    .add(
                            "Schedule %s was already paused in the source, so it is paused in the target. To resume it there, run `taffrail topic alter %1$s -c %s=false`."
                                    .formatted(schedule, ScheduleConfigs.PAUSED));
        }
        if (!paused.isEmpty()) {
            clusters.notes()
                    .add(
                            "These schedules stay paused in the source, because the target delivers their records: %s."
                                    .formatted(String.join(", ", paused)));
        }
        paused.clear();
        pausedEarlier.clear();
    }

    @Override
    public void close() {
        // A cancelled command must still reach the source.
        var _ = Thread.interrupted();
        for (String schedule : paused) {
            try {
                set(clusters.primary().router(), schedule, false);
            } catch (CopyException e) {
                clusters.notes()
                        .add(
                                "Schedule %s may still be paused in the source. To resume it, set its %s=false: %s"
                                        .formatted(
                                                schedule, ScheduleConfigs.PAUSED, e.getMessage()));
            }
        }
    }
}
