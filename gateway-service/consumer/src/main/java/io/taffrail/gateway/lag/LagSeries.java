package io.taffrail.gateway.lag;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.taffrail.gateway.clusterclient.LocalGroups.LocalGroup;
import io.taffrail.gateway.clusterclient.TopicPartition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of groups, under Taffrail's names and those of kafka_exporter, which existing
 * dashboards and alerts use. As in kafka_exporter, the latter count committed offsets only.
 *
 * <p>Where there are too many partitions, series are by topic, and their partition is {@code all}.
 */
public final class LagSeries {

    private static final Logger LOG = LoggerFactory.getLogger(LagSeries.class);
    private static final String ALL = "all";

    private final SeriesTable table;
    private final int partitionsMax;
    private boolean hasWarned;

    public LagSeries(MeterRegistry registry, int partitionsMax) {
        this.table = new SeriesTable(registry);
        this.partitionsMax = partitionsMax;
    }

    /**
     * Publishes one round, and removes the series that it does not include. One caller at a time.
     */
    void publish(List<LocalGroup> groups, Map<String, List<Lag>> lags, long nowMs) {
        int partitions = lags.values().stream().mapToInt(List::size).sum();
        boolean isPerPartition = partitions <= partitionsMax;
        List<LocalGroup> measured =
                groups.stream()
                        .sorted(Comparator.comparing(LocalGroup::group))
                        .limit(partitionsMax)
                        .toList();
        warn(isPerPartition, measured.size() == groups.size());
        table.begin();
        for (LocalGroup group : measured) {
            publishGroup(group);
            byTopic(lags.getOrDefault(group.group(), List.of()))
                    .forEach((topic, ofTopic) ->
                            publishGroup(group, topic, ofTopic, isPerPartition, nowMs));
        }
        table.end();
    }

    private void warn(boolean isPerPartition, boolean areAllGroups) {
        boolean isTruncated = !isPerPartition || !areAllGroups;
        if (isTruncated && !hasWarned) {
            LOG.warn(
                    "the number of partitions or groups exceeds lag-partitions-max {}: lag metrics are"
                            + " aggregated by topic and cover only the first {} groups; increase the limit for more detail",
                    partitionsMax,
                    partitionsMax);
        }
        hasWarned = isTruncated;
    }

    private void publishGroup(LocalGroup group) {
        Tags ours = Tags.of("group", group.group());
        table.gauge("taffrail.group.members", "Members of the group", ours, group.members());
        table.counter(
                "taffrail.group.rebalances", "Rebalances of the group", ours, group.rebalances());
        table.gauge(
                "kafka.consumergroup.members",
                "Members of the group",
                Tags.of("consumergroup", group.group()),
                group.members());
    }

    private void publishGroup(
            LocalGroup group, String topic, List<Lag> lags, boolean isPerPartition, long nowMs) {
        if (isPerPartition) {
            for (Lag lag : lags) {
                String partition = Integer.toString(lag.partition().partition());
                publishTaffrailSeries(group, topic, partition, lag.records(), lag.seconds(nowMs));
                publishExporterSeries(group, topic, partition, lag);
            }
        }
        // A total without the unavailable partitions would look like a recovery.
        if (lags.size() < partitionCount(group, topic)) {
            return;
        }
        if (!isPerPartition) {
            publishTaffrailSeries(group, topic, ALL, records(lags), Lag.longest(lags, true, nowMs));
        }
        sums(group, topic, lags);
    }

    private static long partitionCount(LocalGroup group, String topic) {
        long count = 0;
        for (TopicPartition each : group.committed().keySet()) {
            if (each.topic().equals(topic)) {
                count++;
            }
        }
        for (TopicPartition each : group.assigned()) {
            if (each.topic().equals(topic) && !group.committed().containsKey(each)) {
                count++;
            }
        }
        return count;
    }

    private void publishTaffrailSeries(
            LocalGroup group,
            String topic,
            String partition,
            long records,
            @Nullable Double seconds) {
        Tags tags = Tags.of("group", group.group(), "topic", topic, "partition", partition);
        table.gauge(
                "taffrail.group.lag.records",
                "Records that the group has not consumed; all records if it has never committed",
                tags,
                records);
        if (seconds != null) {
            table.gauge(
                    "taffrail.group.lag.seconds",
                    "Age of the oldest record that the group has not consumed; 0 if there is none",
                    tags,
                    seconds);
        }
    }

    private void publishExporterSeries(LocalGroup group, String topic, String partition, Lag lag) {
        if (lag.committed() == null) {
            return;
        }
        Tags tags = Tags.of("consumergroup", group.group(), "topic", topic, "partition", partition);
        table.gauge(
                "kafka.consumergroup.current.offset",
                "Committed offset of the group",
                tags,
                lag.committed());
        table.gauge(
                "kafka.consumergroup.lag",
                "Records after the group's committed offset",
                tags,
                lag.records());
    }

    private void sums(LocalGroup group, String topic, List<Lag> lags) {
        List<Lag> committed = lags.stream().filter(lag -> lag.committed() != null).toList();
        if (committed.isEmpty()) {
            return;
        }
        Tags tags = Tags.of("consumergroup", group.group(), "topic", topic);
        table.gauge(
                "kafka.consumergroup.current.offset.sum",
                "Sum of the group's committed offsets in the topic",
                tags,
                committed.stream().map(Lag::committed).mapToLong(Objects::requireNonNull).sum());
        table.gauge(
                "kafka.consumergroup.lag.sum",
                "Records in the topic after the group's committed offsets",
                tags,
                records(committed));
    }

    private static Map<String, List<Lag>> byTopic(List<Lag> lags) {
        return lags.stream()
                .collect(
                        Collectors.groupingBy(
                                lag -> lag.partition().topic(), TreeMap::new, Collectors.toList()));
    }

    private static long records(List<Lag> lags) {
        return lags.stream().mapToLong(Lag::records).sum();
    }
}
