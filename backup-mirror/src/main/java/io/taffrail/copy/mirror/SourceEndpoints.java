package io.taffrail.copy.mirror;

import io.taffrail.copy.Names;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.InboundChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Pauses the source's inbound endpoints for a promotion. An operator cannot stop their senders, and
 * an event that the source acknowledged afterwards would never reach the target. They are resumed
 * unless the promotion begins.
 */
final class SourceEndpoints implements AutoCloseable {

    /** For the source's gateways to see the change, and to finish their deliveries. */
    private static final long SETTLE_MS = 2_000;

    private final Clusters clusters;
    private final Set<InboundEndpoint.Id> paused = new TreeSet<>();
    private long pausedSinceMs;

    SourceEndpoints(Clusters clusters) {
        this.clusters = clusters;
    }

    /** Those of the topics that have an endpoint. */
    Set<String> topicsAmong(Set<String> topics) {
        return clusters.source()
                .retry(
                        "read the inbound endpoints",
                        () ->
                                clusters.primary().read() instanceof MetadataImage image
                                        ? image.access().inbound().keySet().stream()
                                                .map(InboundEndpoint.Id::topic)
                                                .filter(topics::contains)
                                                .collect(Collectors.toSet())
                                        : Set.<String>of());
    }

    /** It adopts the pauses that an earlier command has left behind. */
    void pause(Set<String> topics) {
        pausedSinceMs = clusters.run().nowMs();
        change(
                "pause the inbound endpoints",
                endpoint -> topics.contains(endpoint.id().topic()),
                true);
        if (!paused.isEmpty()) {
            clusters.run().sleep(SETTLE_MS);
        }
    }

    private void change(String action, Predicate<InboundEndpoint> isSelected, boolean isPaused) {
        Primary primary = clusters.primary();
        var _ =
                clusters.source()
                        .retry(
                                action,
                                () -> {
                                    MetadataImage image = primary.read();
                                    if (image == null) {
                                        return false;
                                    }
                                    List<MetadataEvent> events = new ArrayList<>();
                                    for (InboundEndpoint each : image.access().inbound().values()) {
                                        InboundEndpoint changed =
                                                each.withStandbyPause(
                                                        isPaused,
                                                        UUID.nameUUIDFromBytes(
                                                                clusters.run().randomBytes(16)));
                                        if (isSelected.test(each) && changed.isPausedForStandby()) {
                                            paused.add(each.id());
                                        }
                                        if (isSelected.test(each) && !changed.equals(each)) {
                                            events.add(new InboundChanged(each.id(), changed));
                                        }
                                    }
                                    new Administration(primary.router()).importOnce(events);
                                    return true;
                                });
    }

    /**
     * From now on, the target may accept their events.
     *
     * @param areCopied whether the target has the endpoints
     */
    void handOver(boolean areCopied) {
        if (!paused.isEmpty()) {
            clusters.notes()
                    .add(
                            "These stay paused in the source, and return 503. %s: %s."
                                    .formatted(
                                            areCopied
                                                    ? "Route their URLs to the target now"
                                                    : "--without-users does not copy them, so create them in the target, and give their senders the new URLs",
                                            names()));
        }
        paused.clear();
    }

    private String names() {
        return Names.listed(paused.stream().map(InboundEndpoint.Id::toString).toList());
    }

    @Override
    public void close() {
        if (paused.isEmpty()) {
            return;
        }
        // A cancelled command must still reach the source.
        var _ = Thread.interrupted();
        try {
            change(
                    "resume the inbound endpoints",
                    endpoint -> paused.contains(endpoint.id()),
                    false);
            clusters.notes()
                    .add(
                            "These returned 503 from %s until now, and accept events again. Redeliver those that their senders do not retry: %s."
                                    .formatted(Instant.ofEpochMilli(pausedSinceMs), names()));
        } catch (CopyException e) {
            clusters.notes()
                    .add(
                            "These may still be paused in the source: %s. Resume each with `taffrail inbound set TOPIC NAME -c paused=false`. %s"
                                    .formatted(names(), e.getMessage()));
        }
    }
}
