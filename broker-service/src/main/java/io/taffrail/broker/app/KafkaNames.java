package io.taffrail.broker.app;

import io.taffrail.broker.BrokerNode;
import io.taffrail.broker.app.BrokerReading.Replica;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.TopicTraffic;
import io.taffrail.broker.partition.Traffic;
import io.taffrail.metrics.Exposition;
import io.taffrail.metrics.Exposition.Counter;
import io.taffrail.metrics.Exposition.Gauge;
import io.taffrail.metrics.PartitionSeriesLimit.Detail;
import io.taffrail.metrics.RequestMeters;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A broker's metrics under the names that Kafka's JMX exporter produces with Strimzi's rules, so
 * that existing dashboards and alerts keep working. As in Kafka, traffic is reported in total
 * (without a topic label) and per topic. Partition start and end offsets are also exported under
 * the names of kafka_exporter, so that no separate exporter is needed.
 *
 * <p>Omitted are names that {@code promtool check metrics} rejects ({@code …_percent}, {@code
 * …_count}), and quantiles, which cannot be aggregated.
 */
final class KafkaNames {

    private KafkaNames() {}

    static void write(
            Exposition to,
            BrokerNode node,
            BrokerReading reading,
            RequestMeters requests,
            Detail detail) {
        replicaManager(to, node, reading);
        topics(to, node.traffic(), detail);
        requests(to, requests);
        if (detail == Detail.PARTITIONS) {
            partitions(to, reading);
        }
    }

    private static void replicaManager(Exposition to, BrokerNode node, BrokerReading reading) {
        count(to, "partitioncount", "Partitions with a replica on this broker", reading, _ -> true);
        count(to, "leadercount", "Partitions that this broker leads", reading, Replica::isLeader);
        count(
                to,
                "underreplicatedpartitions",
                "Leader partitions with fewer in-sync replicas than replicas",
                reading,
                Replica::isUnderReplicated);
        count(
                to,
                "underminisrpartitioncount",
                "Leader partitions with fewer in-sync replicas than min.insync.replicas",
                reading,
                Replica::isUnderMinIsr);
        count(
                to,
                "atminisrpartitioncount",
                "Leader partitions with exactly min.insync.replicas in-sync replicas",
                reading,
                Replica::isAtMinIsr);
        count(to, "offlinereplicacount", "Replicas on a failed disk", reading, Replica::isOffline);
        count(
                to,
                "reassigningpartitions",
                "Leader partitions being reassigned",
                reading,
                r -> r.isLeader() && r.isReassigning());
        to.counter("kafka_server_replicamanager_isrshrinks", "ISR shrinks of leader partitions")
                .add(node.isrChanges().shrinks());
        to.counter("kafka_server_replicamanager_isrexpands", "ISR expansions of leader partitions")
                .add(node.isrChanges().expands());
        long maxLag = 0;
        for (Replica replica : reading.partitions()) {
            var lag = replica.lag();
            maxLag = Math.max(maxLag, lag == null ? 0 : lag.records());
        }
        to.gauge(
                        "kafka_server_replicafetchermanager_maxlag",
                        "Maximum follower lag on this broker, in records")
                .add(maxLag, "clientid", "Replica");
    }

    private static void count(
            Exposition to,
            String name,
            String help,
            BrokerReading reading,
            Predicate<Replica> which) {
        to.gauge("kafka_server_replicamanager_" + name, help)
                .add(reading.partitions().stream().filter(which).count());
    }

    private static void topics(Exposition to, Traffic traffic, Detail detail) {
        Map<String, TopicTraffic> topics =
                detail == Detail.SUMS ? Map.of() : new TreeMap<>(traffic.topics());
        TopicTraffic all = traffic.all();
        topic(
                to,
                "messagesin",
                "Records appended by producers",
                TopicTraffic::recordsIn,
                all,
                topics);
        topic(to, "bytesin", "Bytes appended by producers", TopicTraffic::bytesIn, all, topics);
        topic(to, "bytesout", "Bytes sent to consumers", TopicTraffic::bytesOut, all, topics);
        topic(
                to,
                "replicationbytesin",
                "Bytes fetched from leaders",
                TopicTraffic::replicaBytesIn,
                all,
                Map.of());
        topic(
                to,
                "replicationbytesout",
                "Bytes sent to followers",
                TopicTraffic::replicaBytesOut,
                all,
                Map.of());
        topic(
                to,
                "totalproducerequests",
                "Produce requests, counted per partition",
                TopicTraffic::produces,
                all,
                topics);
        topic(
                to,
                "failedproducerequests",
                "Failed produce requests",
                TopicTraffic::failedProduces,
                all,
                topics);
        topic(
                to,
                "totalfetchrequests",
                "Fetch requests, counted per partition",
                TopicTraffic::fetches,
                all,
                topics);
        topic(
                to,
                "failedfetchrequests",
                "Failed fetch requests",
                TopicTraffic::failedFetches,
                all,
                topics);
    }

    private static void topic(
            Exposition to,
            String name,
            String help,
            ToLongFunction<TopicTraffic> value,
            TopicTraffic all,
            Map<String, TopicTraffic> topics) {
        Counter counter = to.counter("kafka_server_brokertopicmetrics_" + name, help);
        counter.add(value.applyAsLong(all));
        topics.forEach((topic, of) -> counter.add(value.applyAsLong(of), "topic", topic));
    }

    private static void requests(Exposition to, RequestMeters requests) {
        Counter count = to.counter("kafka_network_requestmetrics_requests", "Completed requests");
        var times =
                to.summary(
                        "kafka_network_requestmetrics_totaltimems",
                        "Milliseconds from a request's last byte to its response");
        requests.visit((api, completed, tookMs) -> {
            count.add(completed, "request", api);
            times.add(completed, tookMs, "request", api);
        });
    }

    private static void partitions(Exposition to, BrokerReading reading) {
        Gauge sizes = to.gauge("kafka_log_log_size", "Size of an open log, in bytes");
        Gauge starts = to.gauge("kafka_log_log_logstartoffset", "First offset of the log");
        Gauge ends =
                to.gauge("kafka_log_log_logendoffset", "Offset of the next record to be appended");
        Gauge oldest =
                to.gauge(
                        "kafka_topic_partition_oldest_offset",
                        "Log start offset of a leader partition whose log is open");
        Gauge current =
                to.gauge(
                        "kafka_topic_partition_current_offset",
                        "Offset after the last record that consumers can read");
        Gauge lacking =
                to.gauge(
                        "kafka_cluster_partition_underreplicated",
                        "1 if the partition is under-replicated");
        Gauge under =
                to.gauge(
                        "kafka_cluster_partition_underminisr",
                        "1 when fewer replicas are in sync than min.insync.replicas");
        Gauge at =
                to.gauge(
                        "kafka_cluster_partition_atminisr",
                        "1 if exactly min.insync.replicas replicas are in sync");
        for (Replica replica : reading.partitions()) {
            String[] labels = {"topic", replica.topic(), "partition", replica.partition()};
            PartitionView view = replica.view();
            sizes.add(replica.sizeBytes(), labels);
            if (view != null) {
                starts.add(view.startOffset(), labels);
                ends.add(view.log().endOffset(), labels);
            }
            if (view != null && view.isLeader()) {
                oldest.add(view.startOffset(), labels);
                current.add(view.highWatermark(), labels);
            }
            if (replica.isLeader()) {
                lacking.add(replica.isUnderReplicated() ? 1 : 0, labels);
                under.add(replica.isUnderMinIsr() ? 1 : 0, labels);
                at.add(replica.isAtMinIsr() ? 1 : 0, labels);
            }
        }
    }
}
