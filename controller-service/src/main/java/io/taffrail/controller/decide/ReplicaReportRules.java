package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.CommandReply.ReportsApplied;
import io.taffrail.controller.command.ControllerCommand.ReportReplicas;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.LogReport.Condition;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.ReplicaReported;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RecoveryImage;
import io.taffrail.kernel.metadata.ReplicaReport;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Removes replicas that brokers report as incomplete from the ISR and ELR. For partitions without a
 * leader, it stores the reports for {@link LongestLogRules}.
 */
final class ReplicaReportRules {

    private ReplicaReportRules() {}

    static Decision<MetadataEvent, CommandReply> apply(
            MetadataImage image, ReportReplicas command) {
        Optional<Rejected> stale = BrokerRules.checkEpoch(image, command.nodeId(), command.epoch());
        if (stale.isPresent()) {
            return Decision.unchanged(stale.get());
        }
        var elections = new ElectionRules(image);
        var events = new ArrayList<MetadataEvent>();
        var epochs = new ArrayList<Integer>();
        var decided = new HashSet<RecoveryImage.Key>();
        for (ReplicaReport report : command.reports()) {
            TopicImage topic = image.topic(report.topicId());
            PartitionImage before = image.partition(report.topicId(), report.partition());
            if (topic == null
                    || before == null
                    || before.partitionEpoch() != report.partitionEpoch()
                    || !before.hasReplica(command.nodeId())
                    || !decided.add(new RecoveryImage.Key(topic.id(), before.partition()))) {
                epochs.add(ReplicaReport.REJECTED);
                continue;
            }
            PartitionImage after = before;
            int incomplete = incompleteReplica(image, before, command.nodeId(), report.log());
            boolean isAhead = report.log().condition() == Condition.AHEAD_OF_LEADER;
            boolean disputesAll =
                    isAhead && image.comparesReplicas() && !before.isEligible(command.nodeId());
            if (before.isEligible(incomplete)) {
                after = elections.disqualify(topic.name(), before, incomplete);
            } else if (disputesAll && before.hasLeader()) {
                // Other eligible replicas may have copied the leader's log, so only the leader
                // remains in the last known ELR.
                after =
                        before.withIsr(List.of(before.leader()), List.of())
                                .withLeader(PartitionImage.NO_LEADER, List.of(), List.of());
            }
            if (after != before) {
                events.add(
                        new PartitionChanged(topic.id(), after, ChangeReason.REPLICA_INCOMPLETE));
            }
            if (!after.hasLeader() && (!isAhead || disputesAll)) {
                ReplicaReported earlier =
                        image.recovery()
                                .reports(topic.id(), before.partition())
                                .get(command.nodeId());
                boolean wasEligible =
                        (after != before && !disputesAll)
                                || (earlier != null && earlier.wasEligible());
                events.add(
                        new ReplicaReported(
                                topic.id(),
                                before.partition(),
                                command.nodeId(),
                                command.epoch(),
                                wasEligible,
                                earlier != null && image.comparesReplicas()
                                        ? keepDispute(earlier.log(), report.log())
                                        : report.log()));
            }
            epochs.add(after.partitionEpoch());
        }
        return new Decision<>(events, new ReportsApplied(epochs));
    }

    /** A restarted broker no longer knows that its log was ahead of the last leader. */
    private static LogReport keepDispute(LogReport earlier, LogReport log) {
        boolean isStillAhead =
                earlier.condition() == Condition.AHEAD_OF_LEADER
                        && (log.condition() == Condition.INTACT
                                || log.condition() == Condition.UNSYNCED)
                        && log.endOffset() >= earlier.committedEnd();
        return isStillAhead
                ? new LogReport(
                        Condition.AHEAD_OF_LEADER,
                        log.lastEpoch(),
                        log.startOffset(),
                        log.endOffset(),
                        earlier.committedEnd())
                : log;
    }

    /** The replica that the report disqualifies, or -1. */
    private static int incompleteReplica(
            MetadataImage image, PartitionImage partition, int reporter, LogReport log) {
        return switch (log.condition()) {
            case INTACT -> -1;
            case UNSYNCED, INCOMPLETE, DAMAGED -> reporter;
            // Its disk may return, so it stays eligible unless another replica can take over.
            case UNAVAILABLE ->
                    partition.replicas().stream()
                                    .anyMatch(id ->
                                            id != reporter
                                                    && partition.isEligible(id)
                                                    && ReplicaLists.isActive(image, id))
                            ? reporter
                            : -1;

            case AHEAD_OF_LEADER ->
                    partition.isEligible(reporter) && partition.leader() != reporter
                            ? partition.leader()
                            : -1;
        };
    }
}
