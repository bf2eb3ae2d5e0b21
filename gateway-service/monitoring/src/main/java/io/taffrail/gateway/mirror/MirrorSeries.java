package io.taffrail.gateway.mirror;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.taffrail.gateway.lag.SeriesTable;
import io.taffrail.kernel.mirror.MirrorCoverage;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;

/** The metrics of mirrored topics. An unknown lag has no series. One caller at a time. */
public final class MirrorSeries {

    private final SeriesTable table;
    private final int topicsMax;

    /**
     * @param topicsMax with more topics, they share the label {@code all}
     */
    public MirrorSeries(MeterRegistry registry, int topicsMax) {
        this.table = new SeriesTable(registry);
        this.topicsMax = topicsMax;
    }

    void publish(Collection<MirroredTopic> topics, MirrorCoverage coverage) {
        table.begin();
        for (MirrorCoverage.Row row : coverage.rows()) {
            if (row.state() != MirrorCoverage.State.UNKNOWN) {
                table.gauge(
                        "taffrail.mirror.incomplete",
                        "Whether the mirror fails to copy this kind of state",
                        Tags.of("kind", row.kind().id()),
                        row.hasOwnCause() ? 1 : 0);
            }
        }
        if (topics.size() > topicsMax) {
            publish("all", topics);
        } else {
            topics.forEach(topic -> publish(topic.name(), List.of(topic)));
        }
        table.end();
    }

    private void publish(String label, Collection<MirroredTopic> topics) {
        Tags tags = Tags.of("topic", label);
        table.gauge(
                "taffrail.mirror.stopped",
                "Mirrored topics whose mirror has not reported for 30 seconds",
                tags,
                (double) topics.stream().filter(MirroredTopic::isStopped).count());
        table.gauge(
                "taffrail.mirror.problems",
                "Partitions for which the mirror reports a problem",
                tags,
                topics.stream().mapToInt(topic -> topic.problems().size()).sum());
        List<OptionalLong> records = topics.stream().map(MirroredTopic::lagRecords).toList();
        if (records.stream().allMatch(OptionalLong::isPresent)) {
            table.gauge(
                    "taffrail.mirror.lag.records",
                    "Offsets of the source that were not copied at the mirror's last report",
                    tags,
                    (double) records.stream().mapToLong(OptionalLong::getAsLong).sum());
        }
        List<OptionalLong> times = topics.stream().map(MirroredTopic::lagMs).toList();
        if (times.stream().allMatch(OptionalLong::isPresent)) {
            table.gauge(
                    "taffrail.mirror.lag.seconds",
                    "Time since the copy last had all records of the source",
                    tags,
                    times.stream().mapToLong(OptionalLong::getAsLong).max().orElse(0) / 1000.0);
        }
    }
}
