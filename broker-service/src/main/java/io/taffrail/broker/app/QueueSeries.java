package io.taffrail.broker.app;

import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.queue.state.Totals;
import io.taffrail.metrics.Exposition;
import io.taffrail.metrics.PartitionSeriesLimit;
import io.taffrail.metrics.PartitionSeriesLimit.Detail;
import io.taffrail.protocol.wire.QueueCounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Metrics of the queues loaded on this broker, summed over their partitions. */
final class QueueSeries {

    private QueueSeries() {}

    static void write(Exposition to, @Nullable Queues queues, Detail detail, long nowMs) {
        if (queues == null) {
            return;
        }
        Totals totals = queues.totals();
        to.counter(
                        "taffrail_queue_deliveries",
                        "Records delivered to share groups, including redeliveries")
                .add(queues.delivered());
        to.counter("taffrail_queue_finished", "Records that share groups have finished")
                .add(totals.accepted(), "outcome", "accepted")
                .add(totals.deadLettered(), "outcome", "dead_lettered")
                .add(totals.discarded(), "outcome", "discarded")
                .add(totals.lostOffsets(), "outcome", "lost");
        var records = to.gauge("taffrail_queue_records", "Unfinished records of a share group");
        var oldest =
                to.gauge(
                        "taffrail_queue_oldest_seconds",
                        "Age of a share group's oldest unfinished record");
        Map<List<String>, List<QueueCounts>> byQueue = new HashMap<>();
        queues.statuses()
                .forEach(each ->
                        byQueue.computeIfAbsent(
                                        detail == Detail.SUMS
                                                ? List.of(
                                                        PartitionSeriesLimit.ALL,
                                                        PartitionSeriesLimit.ALL)
                                                : List.of(each.group(), each.partition().topic()),
                                        _ -> new ArrayList<>())
                                .add(each.counts()));
        Map<String, ToLongFunction<QueueCounts>> states =
                Map.of(
                        "ready",
                        QueueCounts::ready,
                        "in_flight",
                        QueueCounts::inFlight,
                        "delayed",
                        QueueCounts::delayed,
                        "blocked",
                        QueueCounts::blocked,
                        "dead_lettering",
                        QueueCounts::deadLettering);
        byQueue.forEach((name, counts) -> {
            states.forEach((state, count) ->
                    records.add(
                            counts.stream().mapToLong(count).sum(),
                            "group",
                            name.get(0),
                            "topic",
                            name.get(1),
                            "state",
                            state));
            long sinceMs =
                    counts.stream()
                            .mapToLong(QueueCounts::oldestTimestampMs)
                            .filter(ms -> ms >= 0)
                            .min()
                            .orElse(nowMs);
            oldest.add(
                    Math.max(0, nowMs - sinceMs) / 1000.0,
                    "group",
                    name.get(0),
                    "topic",
                    name.get(1));
        });
    }
}
