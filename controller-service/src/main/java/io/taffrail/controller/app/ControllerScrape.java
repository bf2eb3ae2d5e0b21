package io.taffrail.controller.app;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.taffrail.controller.decide.ClusterSize;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.controller.quorum.QuorumStatus;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.metrics.Exposition;
import io.taffrail.metrics.Exposition.Gauge;
import io.taffrail.metrics.PartitionSeriesLimit;
import io.taffrail.metrics.PartitionSeriesLimit.Detail;
import java.util.Locale;

/**
 * Collects a controller's metrics on each Prometheus scrape. Every controller reports the Taffrail
 * metrics. Only the active one reports Kafka's, and the others report 0, so that sums over nodes
 * match Kafka's.
 */
final class ControllerScrape implements MultiCollector {

    private final MetadataLog log;
    private final ChangeCounts counts;
    private final PartitionSeriesLimit limit;

    ControllerScrape(MetadataLog log, ChangeCounts counts, int partitionsMax) {
        this.log = log;
        this.counts = counts;
        this.limit = new PartitionSeriesLimit("controller", partitionsMax);
    }

    @Override
    public MetricSnapshots collect() {
        var exposition = new Exposition();
        MetadataImage image = log.image();
        boolean isLeader = log.isLeader();
        PartitionCounts partitionCounts = PartitionCounts.of(image);
        taffrailMetrics(exposition, partitionCounts);
        nodes(exposition, image);
        backup(exposition, image);
        kafkaMetrics(exposition, image, partitionCounts, isLeader);
        if (isLeader) {
            quorum(exposition);
            exporterMetrics(exposition, image, partitionCounts);
        }
        return exposition.snapshots();
    }

    private static void taffrailMetrics(Exposition to, PartitionCounts partitionCounts) {
        to.gauge("taffrail_topics", "Topics in the cluster").add(partitionCounts.topics());
        to.gauge("taffrail_partitions", "Partitions of all topics")
                .add(partitionCounts.partitions());
        to.gauge("taffrail_partitions_max", "Maximum number of partitions that the nodes can hold")
                .add(ClusterSize.of(Runtime.getRuntime().maxMemory()).partitionsMax());
        to.gauge("taffrail_offline_partitions", "Partitions without a leader")
                .add(partitionCounts.offline());
        to.gauge(
                        "taffrail_under_replicated_partitions",
                        "Partitions with fewer in-sync replicas than replicas")
                .add(partitionCounts.underReplicated());
        to.gauge(
                        "taffrail_under_min_isr_partitions",
                        "Partitions with fewer in-sync replicas than min.insync.replicas, which reject writes with"
                                + " acks=all")
                .add(partitionCounts.underMinIsr());
        to.gauge("taffrail_reassigning_partitions", "Partitions being reassigned")
                .add(partitionCounts.reassigning());
        to.gauge(
                        "taffrail_not_preferred_leaders",
                        "Partitions whose leader is not the preferred replica")
                .add(partitionCounts.notPreferred());
    }

    private static void nodes(Exposition to, MetadataImage image) {
        Gauge nodes = to.gauge("taffrail_nodes", "Registered nodes by role and state");
        for (NodeRole role : NodeRole.values()) {
            String word = role.name().toLowerCase(Locale.ROOT);
            for (String state : new String[] {"up", "fenced", "stopping"}) {
                long count =
                        image.nodes().stream()
                                .filter(node -> node.role() == role && state(node).equals(state))
                                .count();
                nodes.add(count, "role", word, "state", state);
            }
        }
    }

    private static void backup(Exposition to, MetadataImage image) {
        long lastMs = BackupConfigs.lastMs(image);
        long maxAgeMs = BackupConfigs.maxAgeMs(image);
        if (lastMs >= 0) {
            to.gauge(
                            "taffrail_backup_last_success_timestamp_seconds",
                            "When the last successful backup began; 0 if every backup has failed")
                    .add(lastMs / 1000.0);
        }
        if (maxAgeMs >= 0) {
            to.gauge(
                            "taffrail_backup_max_age_seconds",
                            "The age above which the last backup is overdue")
                    .add(maxAgeMs / 1000.0);
        }
    }

    private static String state(NodeImage node) {
        return node.fenced() ? "fenced" : node.inControlledShutdown() ? "stopping" : "up";
    }

    private void quorum(Exposition to) {
        QuorumStatus status = log.quorum();
        Gauge lags =
                to.gauge(
                        "taffrail_metadata_lag_records",
                        "Metadata log entries that a controller is missing, as seen by the leader");
        Gauge silences =
                to.gauge(
                        "taffrail_controller_silence_seconds",
                        "Time since a controller last responded to the leader");
        for (QuorumStatus.Voter voter : status.voters()) {
            if (voter.silentMs() != QuorumStatus.UNKNOWN) {
                silences.add(voter.silentMs() / 1000.0, "node", Integer.toString(voter.id()));
            }
            if (voter.lastIndex() != QuorumStatus.UNKNOWN) {
                long lag = Math.max(0, status.appliedIndex() - voter.lastIndex());
                lags.add(lag, "node", Integer.toString(voter.id()));
            }
        }
    }

    private void kafkaMetrics(
            Exposition to, MetadataImage image, PartitionCounts partitionCounts, boolean isLeader) {
        String prefix = "kafka_controller_kafkacontroller_";
        long one = isLeader ? 1 : 0;
        long fenced =
                image.nodes().stream()
                        .filter(node -> node.role() == NodeRole.BROKER && node.fenced())
                        .count();
        to.gauge(prefix + "activecontrollercount", "1 on the active controller").add(one);
        to.gauge(prefix + "offlinepartitionscount", "Partitions without a leader")
                .add(one * partitionCounts.offline());
        to.gauge(prefix + "globaltopiccount", "Topics").add(one * partitionCounts.topics());
        to.gauge(prefix + "globalpartitioncount", "Partitions")
                .add(one * partitionCounts.partitions());
        to.gauge(
                        prefix + "preferredreplicaimbalancecount",
                        "Partitions whose leader is not the preferred replica")
                .add(one * partitionCounts.notPreferred());
        to.gauge(prefix + "activebrokercount", "Active brokers").add(one * image.brokers().size());
        to.gauge(prefix + "fencedbrokercount", "Fenced brokers").add(one * fenced);
        to.gauge(
                        prefix + "lastappliedrecordoffset",
                        "Index of the last metadata log entry applied on this node")
                .add(image.appliedIndex());
        to.counter(
                        "kafka_controller_controllerstats_uncleanleaderelections",
                        "Unclean leader elections")
                .add(counts.uncleanElections());
        to.counter("kafka_controller_controllerstats_leaderelections", "Leader elections")
                .add(counts.elections());
    }

    /**
     * The replica metrics of kafka_exporter. Brokers report its offset metrics, and gateways its
     * group metrics.
     */
    private void exporterMetrics(
            Exposition to, MetadataImage image, PartitionCounts partitionCounts) {
        to.gauge("kafka_brokers", "Active brokers").add(image.brokers().size());
        Detail detail =
                limit.detail(
                        Math.toIntExact(partitionCounts.topics()),
                        Math.toIntExact(partitionCounts.partitions()));
        if (detail == Detail.SUMS) {
            return;
        }
        Gauge partitions = to.gauge("kafka_topic_partitions", "Partitions of the topic");
        for (TopicImage topic : image.topics()) {
            partitions.add(topic.partitions().size(), "topic", topic.name());
        }
        if (detail == Detail.PARTITIONS) {
            partitions(to, image);
        }
    }

    private static void partitions(Exposition to, MetadataImage image) {
        String prefix = "kafka_topic_partition_";
        Gauge leaders = to.gauge(prefix + "leader", "Id of the leader; -1 if there is none");
        Gauge preferred =
                to.gauge(
                        prefix + "leader_is_preferred", "1 if the preferred replica is the leader");
        Gauge replicas = to.gauge(prefix + "replicas", "Replicas");
        Gauge inSync = to.gauge(prefix + "in_sync_replica", "In-sync replicas");
        Gauge lacking =
                to.gauge(
                        prefix + "under_replicated_partition",
                        "1 if the partition is under-replicated");
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                String[] labels = {
                    "topic", topic.name(), "partition", Integer.toString(partition.partition())
                };
                leaders.add(partition.leader(), labels);
                preferred.add(PartitionCounts.isPreferred(partition) ? 1 : 0, labels);
                replicas.add(partition.replicas().size(), labels);
                inSync.add(partition.isr().size(), labels);
                lacking.add(PartitionCounts.isUnderReplicated(partition) ? 1 : 0, labels);
            }
        }
    }
}
