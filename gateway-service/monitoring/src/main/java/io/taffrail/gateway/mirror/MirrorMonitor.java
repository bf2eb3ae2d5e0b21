package io.taffrail.gateway.mirror;

import io.taffrail.gateway.alerts.Observation;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.mirror.MirrorCoverage;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Moment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Combines the metadata with what mirrors report. The metadata decides which topics are mirrored,
 * so a mirror that never reports is noticed, and promoted topics are not. If no mirror has ever
 * run, it reads nothing.
 */
public final class MirrorMonitor {

    /**
     * The result of a round.
     *
     * @param topics by name; empty if their status cannot be read
     * @param coverage how complete each kind of state is; without rows in that case
     */
    public record Mirrors(
            Map<String, MirroredTopic> topics, MirrorCoverage coverage, Observation alerts) {
        private static final Mirrors UNKNOWN =
                new Mirrors(Map.of(), MirrorCoverage.NONE, MirrorAlerts.UNKNOWN);
    }

    private final ClusterMetadata metadata;

    private final MirrorSeries series;
    private final Clock clock;
    private final AtomicBoolean isMeasuring = new AtomicBoolean();
    private volatile Mirrors last = Mirrors.UNKNOWN;

    // Owned by the round in progress.
    private MetadataImage image = MetadataImage.EMPTY;
    private List<TopicImage> mirrored = List.of();
    private final StatusLog log;
    private Map<UUID, Moment> unknownSince = Map.of();

    public MirrorMonitor(
            ClusterMetadata metadata, PartitionReader reader, MirrorSeries series, Clock clock) {
        this.metadata = metadata;

        this.series = series;
        this.clock = clock;
        this.log = new StatusLog(reader);
    }

    /** Thread-safe. */
    public Mirrors last() {
        return last;
    }

    /** Starts a round, unless one is in progress. Never blocks. */
    public void tick() {
        if (isMeasuring.compareAndSet(false, true)) {
            Thread.ofVirtual()
                    .name("mirrors")
                    .start(() -> {
                        try {
                            measure();
                        } finally {
                            isMeasuring.set(false);
                        }
                    });
        }
    }

    /** One round. Blocks. */
    void measure() {
        follow(metadata.image());
        boolean hasLog = image.topic(MirrorStatus.TOPIC) != null;
        boolean isKnown = !image.clusterId().isEmpty() && (!hasLog || log.catchUp());
        Mirrors next = isKnown ? mirrors(clock.now()) : Mirrors.UNKNOWN;
        series.publish(next.topics().values(), next.coverage());
        last = next;
    }

    @SuppressWarnings("ReferenceEquality")
    private void follow(MetadataImage next) {
        if (next == image) {
            return;
        }
        image = next;
        mirrored =
                next.configuredNames(ConfigResource.Type.TOPIC).stream()
                        .filter(name -> MirrorConfigs.isMirrored(next, name))
                        .map(next::topic)
                        .filter(Objects::nonNull)
                        .toList();
    }

    private Mirrors mirrors(Moment now) {
        Map<String, MirroredTopic> topics = new TreeMap<>();
        Map<UUID, Moment> stillUnknown = new HashMap<>();
        for (TopicImage each : mirrored) {
            Moment since = unknownSince.getOrDefault(each.id(), now);
            var topic =
                    new MirroredTopic(
                            each.name(),
                            each.partitions().size(),
                            log.of(each.id()),
                            now.wallMs() - now.msSince(since),
                            now.wallMs());
            topics.put(each.name(), topic);
            if (topic.lagMs().isEmpty()) {
                stillUnknown.put(each.id(), since);
            }
        }
        unknownSince = stillUnknown;
        var coverage = MirrorCoverage.of(mirrored, log::of, log.reports(), now.wallMs());
        return new Mirrors(topics, coverage, MirrorAlerts.of(topics.values(), coverage));
    }
}
