package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import io.taffrail.kernel.metadata.LogReport.Condition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RecoveryImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds what docs/guides/recovery.md covers: partitions without a complete replica, and stray logs.
 * Deterministic, without I/O.
 */
final class RecoveryFindings {

    private final AffectedPartitions awaitingBrokers = new AffectedPartitions();
    private final AffectedPartitions awaitingEligible = new AffectedPartitions();
    private final AffectedPartitions diverged = new AffectedPartitions();
    private final AffectedPartitions awaitingElection = new AffectedPartitions();

    RecoveryFindings(MetadataImage image) {
        for (RecoveryImage.Key key : image.recovery().reported()) {
            TopicImage topic = image.topic(key.topicId());
            PartitionImage partition = image.partition(key.topicId(), key.partition());
            if (topic != null && partition != null && !partition.hasLeader()) {
                add(image, topic, partition);
            }
        }
    }

    private void add(MetadataImage image, TopicImage topic, PartitionImage partition) {
        var reports = image.recovery().reports(topic.id(), partition.partition());
        boolean areIntact =
                reports.values().stream()
                        .allMatch(each -> each.log().condition() == Condition.INTACT);
        // An eligible replica becomes leader as soon as it returns, regardless of the others'
        // reports.
        var awaited =
                new ArrayList<>(
                        partition.replicas().stream().filter(partition::isEligible).toList());
        if (areIntact && !awaited.isEmpty()) {
            awaitingEligible.add(topic.name(), partition.partition(), awaited);
            return;
        }
        if (awaited.isEmpty()) {
            for (int id : partition.replicas()) {
                var report = reports.get(id);
                NodeImage node = image.node(id);
                if (report == null
                        || node == null
                        || !node.isActive()
                        || node.epoch() != report.nodeEpoch()
                        || report.log().condition() == Condition.UNAVAILABLE) {
                    awaited.add(id);
                }
            }
        }
        boolean isDisputed =
                reports.values().stream()
                        .anyMatch(each -> each.log().condition() == Condition.AHEAD_OF_LEADER);
        (!awaited.isEmpty() ? awaitingBrokers : isDisputed ? diverged : awaitingElection)
                .add(topic.name(), partition.partition(), awaited);
    }

    /** How many offline partitions {@link #findings} explains. */
    int partitions() {
        return awaitingBrokers.partitions()
                + awaitingElection.partitions()
                + awaitingEligible.partitions()
                + diverged.partitions();
    }

    List<Finding> findings() {
        var found = new ArrayList<Finding>();
        if (awaitingBrokers.partitions() > 0) {
            String brokers = brokers(awaitingBrokers);
            found.add(
                    offline(
                            "offline/reports",
                            awaitingBrokers,
                            "a replica is incomplete, and the election is waiting for a report from "
                                    + brokers,
                            "Start " + brokers + ", or check the log directories there."));
        }
        if (awaitingEligible.partitions() > 0) {
            String brokers = brokers(awaitingEligible);
            found.add(
                    offline(
                            "offline/absent",
                            awaitingEligible,
                            "the running replicas may lack committed records, so start "
                                    + brokers
                                    + " or request an unclean election",
                            "Start "
                                    + brokers
                                    + ". If that is impossible, an unclean election continues with the longest remaining log."));
        }
        if (diverged.partitions() > 0) {
            found.add(
                    offline(
                            "offline/diverged",
                            diverged,
                            "an outdated replica accepted writes, so the logs have diverged and an unclean election is needed",
                            "Request an unclean election. The longest log leads, and the other replicas keep their records as stray logs."));
        }
        if (awaitingElection.partitions() > 0) {
            found.add(
                    offline(
                            "offline/incomplete",
                            awaitingElection,
                            "no replica has all committed records, so a restored copy or an unclean election is needed",
                            "Restore the partition's directory, or accept the loss of the missing records with an"
                                    + " unclean election."));
        }
        return found;
    }

    private static String brokers(AffectedPartitions awaiting) {
        return (awaiting.brokers().size() == 1 ? "broker " : "brokers ")
                + awaiting.brokers().stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", "));
    }

    private static Finding offline(
            String key, AffectedPartitions partitions, String why, String advice) {
        return Finding.of(
                Impact.PARTITIONS_OFFLINE,
                key,
                partitions.describe() + ": " + why + " (docs/guides/recovery.md)",
                partitions.partitions() == 1
                        ? "Partition " + partitions.describe() + " is offline"
                        : "Partitions " + partitions.describe() + " are offline",
                null,
                "Reads and writes fail: " + why + ".",
                advice + " See docs/guides/recovery.md.",
                partitions.hasSingleTopic()
                        ? Page.of("topic", partitions.firstTopic())
                        : Page.of("topics"));
    }

    /**
     * @param counts by broker
     */
    static List<Finding> ofStrays(Map<Integer, Integer> counts) {
        var found = new ArrayList<Finding>();
        counts.forEach((broker, count) -> {
            if (count > 0) {
                String has = broker + " has " + count + (count == 1 ? " stray log" : " stray logs");
                found.add(
                        Finding.of(
                                Impact.STRAY_LOGS,
                                "strays/" + broker,
                                "broker " + has + ": run `taffrail stray list`",
                                "Broker " + has,
                                null,
                                "Stray logs use disk space, and clients cannot read their records.",
                                "Run \"taffrail stray list\", then adopt or remove them. See docs/guides/recovery.md.",
                                Page.of("broker", broker)));
            }
        });
        return found;
    }
}
