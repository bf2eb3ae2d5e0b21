package io.taffrail.copy.mirror;

import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.Set;

/**
 * Stops what the source does by itself: its schedules, inbound endpoints and webhooks. Closing it
 * before {@link #commit} resumes them. A passive source runs none of them, so it is not changed
 * until the topics are promoted, and activating it undoes an interrupted switch.
 */
final class Handover implements AutoCloseable {

    private final Clusters clusters;
    private final MirrorOptions options;
    private final PromotionPlan plan;
    private final SourceSchedules schedules;
    private final SourceEndpoints endpoints;
    private final boolean isSourcePassive;

    Handover(Clusters clusters, MirrorOptions options, PromotionPlan plan) {
        this.clusters = clusters;
        this.options = options;
        this.plan = plan;
        this.schedules = new SourceSchedules(clusters);
        this.endpoints = new SourceEndpoints(clusters);
        this.isSourcePassive = readMode();
    }

    private boolean readMode() {
        return clusters.source()
                .retry(
                        "read the mode of the source",
                        () ->
                                clusters.primary().read() instanceof MetadataImage image
                                        && PassiveMode.isOn(image));
    }

    /** Changes nothing. */
    List<Obstacle> check() {
        if (isSourcePassive) {
            clusters.notes()
                    .add(
                            "The source is passive. If this command does not finish, repeat it. To cancel the switch while `taffrail mirror status` shows that its topics are not promoted, run `taffrail cluster mode active` in the source.");
        }
        return Obstacle.of(Obstacle.Kind.INCOMPLETE, schedules.check(plan.topics()));
    }

    List<Obstacle> pauseSchedules() {
        return isSourcePassive
                ? List.of()
                : Obstacle.of(Obstacle.Kind.INCOMPLETE, schedules.pause());
    }

    /** The topics whose endpoints accept events. */
    Set<String> receiving() {
        return isSourcePassive ? Set.of() : endpoints.topicsAmong(plan.names());
    }

    void pauseEndpoints(Set<String> topics) {
        endpoints.pause(topics);
    }

    List<Obstacle> checkMode() {
        return isSourcePassive && !readMode()
                ? Obstacle.of(Obstacle.Kind.IN_USE, List.of("It has been activated."))
                : List.of();
    }

    /** From now on, the target may take over, so nothing is resumed. */
    void commit() {
        schedules.handOver();
        endpoints.handOver(options.withUsers());
    }

    /**
     * Follows the fence, so a failure does not fail the promotion. It includes the topics of an
     * earlier command, which may have been interrupted before this step.
     */
    void finish() {
        var remaining = new SourceSchedules(clusters);
        try {
            var log = new StatusLog(clusters.router(), clusters.run());
            log.read();
            Set<String> names =
                    clusters.router()
                            .retry("read the promoted topics", () -> Ownership.read(clusters, log))
                            .moved();
            names.addAll(plan.names());
            List<MirroredTopic> topics =
                    plan.selected().stream()
                            .filter(topic ->
                                    names.contains(topic.name())
                                            && topic.in(clusters.source().layout()) != null)
                            .toList();
            names.retainAll(topics.stream().map(MirroredTopic::name).toList());
            SourceWebhooks.pause(clusters, names);
            endpoints.pause(names);
            remaining.check(topics).forEach(clusters.notes()::add);
            remaining.pause().forEach(clusters.notes()::add);
        } catch (CopyException e) {
            clusters.notes()
                    .add(
                            "The topics are promoted, but the source may still deliver their records. Repeat this command, or shut the source down. "
                                    + e.getMessage());
        } finally {
            endpoints.handOver(options.withUsers());
        }
    }

    @Override
    public void close() {
        try (schedules) {
            endpoints.close();
        }
    }
}
