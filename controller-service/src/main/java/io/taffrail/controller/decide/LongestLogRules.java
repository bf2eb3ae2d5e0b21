package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.decide.ElectionRules.Elected;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.LogReport.Condition;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.ReplicaReported;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RecoveryImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Elects a leader for a partition that has no eligible replica left, by comparing the logs that its
 * brokers have reported. If every replica provably lacks committed records, the partition stays
 * offline until an unclean election.
 */
final class LongestLogRules {

    private final MetadataImage image;
    private final PartitionImage partition;
    private final boolean ranksEmptyLogs;

    /** The reports from the replicas' current registrations, in preference order. */
    private final List<ReplicaReported> reports = new ArrayList<>();

    LongestLogRules(MetadataImage image, UUID topicId, PartitionImage partition) {
        this.image = image;
        this.partition = partition;
        // An unclean election reuses offsets, so a higher one may be older.
        this.ranksEmptyLogs =
                image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.RANKED_EMPTY_LOGS
                        && image.recovery().uncleanEpoch(topicId, partition.partition()) < 0;
        Map<Integer, ReplicaReported> stored =
                image.recovery().reports(topicId, partition.partition());
        for (int id : partition.replicas()) {
            ReplicaReported report = stored.get(id);
            NodeImage node = image.node(id);
            if (report != null && node != null && node.epoch() == report.nodeEpoch()) {
                reports.add(report);
            }
        }
    }

    /** Appends the elections that the decision makes possible. */
    static Decision<MetadataEvent, CommandReply> completing(
            MetadataImage image, long index, Decision<MetadataEvent, CommandReply> decision) {
        if (image.recovery().reported().isEmpty()
                && decision.events().stream().noneMatch(ReplicaReported.class::isInstance)) {
            return decision;
        }
        MetadataImage after = image;
        for (MetadataEvent event : decision.events()) {
            after = after.evolve(event, index);
        }
        var eligible = new EligibleReplicas(after);
        var events = new ArrayList<>(decision.events());
        for (RecoveryImage.Key key : after.recovery().reported()) {
            TopicImage topic = Objects.requireNonNull(after.topic(key.topicId()));
            var rules =
                    new LongestLogRules(
                            after,
                            topic.id(),
                            Objects.requireNonNull(topic.partition(key.partition())));
            Elected elected = rules.longest();
            if (elected == null
                    && eligible.mayBeUnclean(topic.name())
                    && rules.haveActiveReported()) {
                elected = rules.longestUnclean(eligible::isActive);
            }
            if (elected != null) {
                events.add(new PartitionChanged(topic.id(), elected.partition(), elected.reason()));
            }
        }
        return new Decision<>(events, decision.reply());
    }

    private @Nullable Elected longest() {
        if (!partition.isr().isEmpty() || !partition.elr().isEmpty()) {
            return null;
        }
        // After a plain crash, an eligible replica has all records that its topic's settings
        // guarantee.
        List<ReplicaReported> crashed =
                readable()
                        .filter(each ->
                                each.wasEligible() && each.log().condition() == Condition.UNSYNCED)
                        .toList();
        boolean isKnown =
                crashed.isEmpty()
                        ? readable().count() == partition.replicas().size()
                        : haveActiveReported();
        if (!isKnown || haveDiverged()) {
            return null;
        }
        long needed =
                Stream.concat(
                                readable().map(each -> each.log().committedEnd()),
                                crashed.stream().map(each -> each.log().endOffset()))
                        .reduce(0L, Math::max);
        // The followers of a damaged leader would delete the records that it lacks at the start of
        // its log.
        boolean areAllDamaged =
                readable().allMatch(each -> each.log().condition() == Condition.DAMAGED);
        List<ReplicaReported> candidates =
                readable()
                        .filter(each ->
                                areAllDamaged || each.log().condition() != Condition.DAMAGED)
                        .filter(each -> each.log().endOffset() >= needed)
                        .toList();
        Comparator<ReplicaReported> completeness = completeness(candidates);
        return candidates.stream()
                .filter(each ->
                        candidates.stream()
                                .allMatch(other -> completeness.compare(each, other) >= 0))
                .filter(each -> ReplicaLists.isActive(image, each.nodeId()))
                .findFirst()
                .map(best -> elect(best, ChangeReason.LONGEST_LOG_ELECTED))
                .orElse(null);
    }

    private Comparator<ReplicaReported> completeness(List<ReplicaReported> candidates) {
        return Comparator.comparing(
                        (ReplicaReported each) -> each.log().condition() != Condition.DAMAGED)
                .thenComparingInt(each -> epochOf(each.log(), candidates))
                .thenComparingLong(each -> each.log().endOffset())
                .thenComparingLong(each -> each.log().startOffset())
                .thenComparing(each -> each.log().condition(), Comparator.reverseOrder());
    }

    /**
     * A follower that has restarted its log at the leader's start offset has no epoch until its
     * first batch. It takes the place of a candidate that ends before it, whose records were
     * deleted.
     */
    private int epochOf(LogReport log, List<ReplicaReported> candidates) {
        if (log.lastEpoch() >= 0 || !ranksEmptyLogs) {
            return log.lastEpoch();
        }
        return candidates.stream()
                .map(ReplicaReported::log)
                .filter(other -> other.condition() != Condition.DAMAGED)
                .filter(other -> other.endOffset() <= log.startOffset())
                .mapToInt(LogReport::lastEpoch)
                .max()
                .orElse(log.lastEpoch());
    }

    /** Whether the last leader has reused the offsets of committed records that it lacked. */
    private boolean haveDiverged() {
        return aheadOfLeader()
                .anyMatch(ahead ->
                        readable()
                                .anyMatch(each ->
                                        partition.lastKnownElr().contains(each.nodeId())
                                                && each.log().endOffset()
                                                        >= ahead.log().committedEnd()));
    }

    private Stream<ReplicaReported> aheadOfLeader() {
        return reports.stream()
                .filter(each ->
                        image.comparesReplicas()
                                && each.log().condition() == Condition.AHEAD_OF_LEADER);
    }

    /**
     * Elects the longest reported log that can lead, even if it is incomplete. Returns null if
     * there is none.
     */
    @Nullable Elected longestUnclean(IntPredicate canLead) {
        // An outdated leader has the newest epoch.
        boolean isEpochMisleading = aheadOfLeader().findAny().isPresent();
        List<ReplicaReported> candidates =
                readable().filter(each -> canLead.test(each.nodeId())).toList();
        return candidates.stream()
                .max(
                        Comparator.comparingLong((ReplicaReported each) ->
                                        isEpochMisleading ? each.log().endOffset() : 0)
                                .thenComparing(completeness(candidates)))
                .map(best -> elect(best, ChangeReason.UNCLEAN_LEADER_ELECTED))
                .orElse(null);
    }

    boolean hasReports() {
        return !reports.isEmpty();
    }

    private boolean haveActiveReported() {
        return partition.replicas().stream()
                .filter(id -> ReplicaLists.isActive(image, id))
                .allMatch(id -> reports.stream().anyMatch(each -> each.nodeId() == id));
    }

    private Stream<ReplicaReported> readable() {
        return reports.stream().filter(each -> each.log().condition() != Condition.UNAVAILABLE);
    }

    /** Restored metadata can be older than the logs, whose epochs must not be reused. */
    private Elected elect(ReplicaReported best, ChangeReason reason) {
        int usedEpoch = readable().mapToInt(each -> each.log().lastEpoch()).max().orElse(-1);
        return new Elected(
                partition.withLeader(best.nodeId(), List.of(best.nodeId()), List.of(), usedEpoch),
                reason);
    }
}
