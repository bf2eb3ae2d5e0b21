package io.taffrail.broker.app;

import io.taffrail.broker.app.BrokerReading.Replica;
import io.taffrail.broker.storage.compact.CompactorActivity;
import io.taffrail.broker.storage.read.LogCompactionStatus;
import io.taffrail.metrics.Exposition;
import io.taffrail.metrics.Exposition.Gauge;
import io.taffrail.metrics.PartitionSeriesLimit;
import io.taffrail.metrics.PartitionSeriesLimit.Detail;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compaction metrics, under Taffrail's names and under the Kafka names that follow the rules of
 * {@link KafkaNames}.
 */
final class CompactionSeries {

    private CompactionSeries() {}

    /**
     * @param activity null if the broker has no compactor
     */
    static void write(
            Exposition to,
            @Nullable CompactorActivity activity,
            BrokerReading reading,
            Detail detail) {
        if (activity != null) {
            compactor(to, activity);
        }
        logs(to, reading, detail);
    }

    private static void compactor(Exposition to, CompactorActivity activity) {
        to.gauge("taffrail_compactor_dead_threads", "Dead compaction threads")
                .add(activity.deadThreads());
        to.counter("taffrail_compactions", "Completed log compactions").add(activity.runs());
        to.counter("taffrail_compaction_failures", "Failed log compactions")
                .add(activity.failures());
        to.counter("taffrail_compaction_bytes_read", "Log bytes read by compaction")
                .add(activity.bytesRead());
        to.counter("taffrail_compaction_bytes_written", "Log bytes rewritten by compaction")
                .add(activity.bytesWritten());
        to.gauge("kafka_log_logcleaner_deadthreadcount", "Dead compaction threads")
                .add(activity.deadThreads());
        to.gauge(
                        "kafka_log_logcleaner_max_clean_time_secs",
                        "Duration of the last compaction, in seconds")
                .add(Math.max(0, activity.lastRunMs()) / 1000.0);
    }

    private static void logs(Exposition to, BrokerReading reading, Detail detail) {
        Gauge dirty =
                to.gauge(
                        "taffrail_log_dirty_bytes",
                        "Bytes of closed segments of compacted topics that are not compacted yet");
        Map<String, Long> ofTopics = new TreeMap<>();
        long dueBytes = 0;
        long failedBytes = 0;
        int failed = 0;
        for (Replica replica : reading.partitions()) {
            LogCompactionStatus status = replica.compaction();
            if (status == null) {
                continue;
            }
            if (status.failure() != null) {
                failed++;
                failedBytes += status.dirtyBytes();
            } else if (replica.isCompactionDue()) {
                dueBytes += status.dirtyBytes();
            }
            if (detail == Detail.PARTITIONS) {
                dirty.add(
                        status.dirtyBytes(),
                        "topic",
                        replica.topic(),
                        "partition",
                        replica.partition());
            } else {
                ofTopics.merge(replica.topic(), status.dirtyBytes(), Long::sum);
            }
        }
        if (detail == Detail.TOPICS) {
            ofTopics.forEach((topic, bytes) ->
                    dirty.add(bytes, "topic", topic, "partition", PartitionSeriesLimit.ALL));
        } else if (detail == Detail.SUMS) {
            dirty.add(ofTopics.values().stream().mapToLong(Long::longValue).sum());
        }
        to.gauge(
                        "taffrail_compaction_due_bytes",
                        "Dirty bytes in logs that are eligible for compaction")
                .add(dueBytes);
        to.gauge("taffrail_uncompactable_logs", "Uncleanable logs").add(failed);
        to.gauge("kafka_log_logcleanermanager_uncleanable_bytes", "Dirty bytes in uncleanable logs")
                .add(failedBytes);
    }
}
