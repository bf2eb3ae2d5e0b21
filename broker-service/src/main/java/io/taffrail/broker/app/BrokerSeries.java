package io.taffrail.broker.app;

import io.taffrail.broker.BrokerNode;
import io.taffrail.broker.app.BrokerReading.Replica;
import io.taffrail.broker.partition.LogStore.DirectoryUse;
import io.taffrail.broker.partition.ReplicaLag;
import io.taffrail.broker.partition.TopicTraffic;
import io.taffrail.broker.partition.Traffic;
import io.taffrail.metrics.Exposition;
import io.taffrail.metrics.Exposition.Counter;
import io.taffrail.metrics.Exposition.Gauge;
import io.taffrail.metrics.PartitionSeriesLimit;
import io.taffrail.metrics.PartitionSeriesLimit.Detail;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** A broker's metrics under Taffrail's names; see docs/reference/metrics.md. */
final class BrokerSeries {

    private BrokerSeries() {}

    static void write(Exposition to, BrokerNode node, BrokerReading reading, Detail detail) {
        traffic(to, node.traffic(), detail);
        partitions(to, reading);
        logs(to, reading, detail);
        lags(to, reading, detail);
        disks(to, node);
        diskActivities(to, node);
        to.gauge("taffrail_stray_logs", "Log directories that belong to no replica")
                .add(node.strayCount());
    }

    private static void traffic(Exposition to, Traffic traffic, Detail detail) {
        Map<String, TopicTraffic> topics = new TreeMap<>(traffic.topics());
        byTopic(
                to.counter("taffrail_records_in", "Records appended by producers"),
                topics,
                traffic,
                detail,
                TopicTraffic::recordsIn);
        byTopic(
                to.counter(
                        "taffrail_slow_follower_waits",
                        "Produce requests that waited for a slow follower"),
                topics,
                traffic,
                detail,
                TopicTraffic::heldProduces);
        byTopic(
                to.counter("taffrail_bytes_in", "Bytes of record batches appended by producers"),
                topics,
                traffic,
                detail,
                TopicTraffic::bytesIn);
        byTopic(
                to.counter("taffrail_bytes_out", "Bytes of record batches sent to consumers"),
                topics,
                traffic,
                detail,
                TopicTraffic::bytesOut);
        TopicTraffic all = traffic.all();
        to.counter("taffrail_replica_bytes_in", "Bytes of record batches fetched from leaders")
                .add(all.replicaBytesIn());
        to.counter("taffrail_replica_bytes_out", "Bytes of record batches sent to followers")
                .add(all.replicaBytesOut());
        to.counter("taffrail_produce_failures", "Rejected appends, counted per partition")
                .add(all.failedProduces());
        to.counter("taffrail_fetch_failures", "Rejected fetches, counted per partition")
                .add(all.failedFetches());
    }

    private static void byTopic(
            Counter counter,
            Map<String, TopicTraffic> topics,
            Traffic traffic,
            Detail detail,
            ToLongFunction<TopicTraffic> value) {
        if (detail == Detail.SUMS) {
            counter.add(value.applyAsLong(traffic.all()));
        } else {
            topics.forEach((topic, of) -> counter.add(value.applyAsLong(of), "topic", topic));
        }
    }

    private static void partitions(Exposition to, BrokerReading reading) {
        long leaders = reading.partitions().stream().filter(Replica::isLeader).count();
        long open = reading.partitions().stream().filter(r -> r.view() != null).count();
        to.gauge("taffrail_broker_partitions", "Partitions with a replica on this broker")
                .add(reading.partitions().size());
        to.gauge("taffrail_broker_leaders", "Partitions that this broker leads").add(leaders);
        to.gauge("taffrail_broker_open_logs", "Partitions whose log is open on this broker")
                .add(open);
    }

    private static void logs(Exposition to, BrokerReading reading, Detail detail) {
        Gauge sizes = to.gauge("taffrail_log_size_bytes", "Bytes of the logs on this broker");
        Map<String, Long> ofTopics = new TreeMap<>();
        for (Replica replica : reading.partitions()) {
            if (detail == Detail.PARTITIONS) {
                sizes.add(
                        replica.sizeBytes(),
                        "topic",
                        replica.topic(),
                        "partition",
                        replica.partition());
            } else {
                ofTopics.merge(replica.topic(), replica.sizeBytes(), Long::sum);
            }
        }
        if (detail == Detail.TOPICS) {
            ofTopics.forEach((topic, bytes) ->
                    sizes.add(bytes, "topic", topic, "partition", PartitionSeriesLimit.ALL));
        } else if (detail == Detail.SUMS) {
            sizes.add(ofTopics.values().stream().mapToLong(Long::longValue).sum());
        }
    }

    private static void lags(Exposition to, BrokerReading reading, Detail detail) {
        Gauge records =
                to.gauge(
                        "taffrail_replica_lag_records",
                        "Replicated records that this follower is missing; the maximum if aggregated");
        Gauge seconds =
                to.gauge(
                        "taffrail_replica_lag_seconds",
                        "Time since this follower last had all replicated records; the maximum if aggregated");
        Map<String, Worst> ofTopics = new TreeMap<>();
        var ofAll = new Worst();
        for (Replica replica : reading.partitions()) {
            ReplicaLag lag = replica.lag();
            if (lag == null) {
                continue;
            }
            double lagSeconds = lag.seconds(reading.takenMs(), replica.isInIsr());
            switch (detail) {
                case PARTITIONS -> {
                    String[] labels = {"topic", replica.topic(), "partition", replica.partition()};
                    records.add(lag.records(), labels);
                    seconds.add(lagSeconds, labels);
                }
                case TOPICS ->
                        ofTopics.computeIfAbsent(replica.topic(), _ -> new Worst())
                                .add(lag.records(), lagSeconds);
                case SUMS -> ofAll.add(lag.records(), lagSeconds);
            }
        }
        ofTopics.forEach((topic, worst) ->
                worst.write(
                        records, seconds, "topic", topic, "partition", PartitionSeriesLimit.ALL));
        if (detail == Detail.SUMS) {
            ofAll.write(records, seconds);
        }
    }

    private static final class Worst {

        private long records;
        private double seconds;

        void add(long ofRecords, double ofSeconds) {
            records = Math.max(records, ofRecords);
            seconds = Math.max(seconds, ofSeconds);
        }

        void write(Gauge toRecords, Gauge toSeconds, String... labels) {
            toRecords.add(records, labels);
            toSeconds.add(seconds, labels);
        }
    }

    private static void disks(Exposition to, BrokerNode node) {
        Gauge free = to.gauge("taffrail_disk_free_bytes", "Free bytes on the log directory's disk");
        Gauge total =
                to.gauge("taffrail_disk_total_bytes", "Total bytes on the log directory's disk");
        Gauge offline =
                to.gauge(
                        "taffrail_log_directory_offline",
                        "1 if the log directory's disk has failed, otherwise 0");
        Gauge full =
                to.gauge(
                        "taffrail_log_directory_full",
                        "1 if the log directory rejects producers for lack of space, otherwise 0");
        for (DirectoryUse disk : node.disks()) {
            full.add(node.isFull(disk.path()) ? 1 : 0, "directory", disk.path());
            offline.add(disk.isOffline() ? 1 : 0, "directory", disk.path());
            if (disk.totalBytes() >= 0) {
                free.add(disk.usableBytes(), "directory", disk.path());
                total.add(disk.totalBytes(), "directory", disk.path());
            }
        }
    }

    private static void diskActivities(Exposition to, BrokerNode node) {
        var bytes =
                to.counter(
                        "taffrail_disk_activity_bytes",
                        "Bytes that an activity has read, written or freed");
        var steps =
                to.counter(
                        "taffrail_disk_activity_steps",
                        "Steps in which an activity has used the disk");
        var waits =
                to.counter(
                        "taffrail_disk_activity_wait_seconds",
                        "Time that those steps have waited for their turn and for the disk");
        node.diskUses()
                .forEach((directory, uses) -> {
                    for (var use : uses) {
                        String[] labels = {
                            "activity", use.activity().label(), "directory", directory.toString()
                        };
                        bytes.add(use.bytes(), labels);
                        steps.add(use.steps(), labels);
                        waits.add(use.waitNs() / 1e9, labels);
                    }
                });
    }
}
