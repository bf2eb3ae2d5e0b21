package io.taffrail.controller.decide;

import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Elects leaders when nodes leave and return. It chooses an in-sync replica, or else an eligible
 * one, because both have every acknowledged record. If none is active, the partition stays without
 * a leader. Only a topic with {@code unclean.leader.election.enable} accepts losing records to stay
 * available.
 */
final class ElectionRules {

    private final EligibleReplicas eligible;
    private final MetadataImage image;
    private final Set<Integer> draining;

    ElectionRules(MetadataImage image) {
        this.image = image;
        this.eligible = new EligibleReplicas(image);
        this.draining = DrainRules.draining(image);
    }

    /** A partition after an election, and the reason for the change. */
    record Elected(PartitionImage partition, ChangeReason reason) {}

    /**
     * The changes when a node stops serving: it leaves every ISR that has another member, and each
     * partition that it leads gets another leader, or none.
     */
    static List<MetadataEvent> whenInactive(
            MetadataImage image, int nodeId, ChangeReason ofLeader) {
        var rules = new ElectionRules(image);
        return rules.changes((topic, partition) ->
                partition.leader() == nodeId || partition.isr().contains(nodeId)
                        ? rules.without(topic.name(), partition, nodeId, ofLeader)
                        : null);
    }

    /** The changes when a node is unfenced: it leads the leaderless partitions that it can. */
    static List<MetadataEvent> whenUnfenced(MetadataImage image, int nodeId) {
        var rules = new ElectionRules(image);
        return rules.changes((topic, partition) ->
                !partition.hasLeader() && partition.hasReplica(nodeId)
                        ? rules.elect(
                                topic.name(),
                                partition,
                                partition.isr(),
                                partition.elr(),
                                id -> id == nodeId,
                                ChangeReason.LEADER_RETURNED)
                        : null);
    }

    /**
     * The changes when a node has lost its logs: it leaves every ISR and ELR. A partition with no
     * other replica keeps it, because it could otherwise never have a leader.
     */
    static List<MetadataEvent> whenLogsLost(MetadataImage image, int nodeId) {
        var rules = new ElectionRules(image);
        return rules.changes((topic, partition) -> {
            boolean counts = partition.isr().contains(nodeId) || partition.elr().contains(nodeId);
            if (!counts || partition.replicas().size() == 1) {
                return null;
            }
            List<Integer> isr = except(partition.isr(), nodeId);
            List<Integer> elr = except(partition.elr(), nodeId);
            Elected elected =
                    partition.hasLeader()
                            ? null
                            : rules.elect(
                                    topic.name(),
                                    partition,
                                    isr,
                                    elr,
                                    rules.eligible::isActive,
                                    ChangeReason.LEADER_ELECTED);
            return elected != null
                    ? elected
                    : new Elected(partition.withIsr(isr, elr), ChangeReason.REPLICA_LOST);
        });
    }

    /**
     * The changes after a configuration change: ELRs that are cleared, and unclean elections that
     * become possible.
     */
    static List<MetadataEvent> whenConfigured(MetadataImage after) {
        var rules = new ElectionRules(after);
        return rules.changes((topic, partition) -> {
            boolean isEnough =
                    partition.isr().size()
                            >= rules.eligible.effectiveMinIsr(topic.name(), partition);
            if (isEnough && !partition.elr().isEmpty()) {
                return new Elected(
                        partition.withIsr(partition.isr(), List.of()), ChangeReason.ELR_CLEARED);
            }
            return partition.hasLeader()
                    ? null
                    : rules.elect(
                            topic.name(),
                            partition,
                            partition.isr(),
                            partition.elr(),
                            rules.eligible::isActive,
                            ChangeReason.LEADER_ELECTED);
        });
    }

    /**
     * Elects any active replica, even one that may lack acknowledged records. Returns null if no
     * replica is active.
     */
    static @Nullable Elected electUnclean(
            MetadataImage image, String topic, PartitionImage partition) {
        var rules = new ElectionRules(image);
        Elected longest = rules.logsOf(topic, partition).longestUnclean(rules.eligible::isActive);
        return longest != null
                ? longest
                : rules.elect(
                        topic,
                        partition,
                        partition.isr(),
                        partition.elr(),
                        rules.eligible::isActive,
                        ChangeReason.LEADER_ELECTED,
                        true);
    }

    /**
     * Removes the replica from the partition's ISR and ELR, and replaces it if it was the leader.
     */
    PartitionImage disqualify(String topic, PartitionImage partition, int nodeId) {
        List<Integer> isr = except(partition.isr(), nodeId);
        List<Integer> elr = except(partition.elr(), nodeId);
        if (partition.leader() != nodeId) {
            return partition.withIsr(isr, elr);
        }
        // Start from the state without the replica, or it would move from the ISR to the ELR.
        Elected elected =
                elect(
                        topic,
                        partition.withIsr(isr, elr),
                        isr,
                        elr,
                        eligible::isActive,
                        ChangeReason.LEADER_ELECTED,
                        false);
        return elected != null
                ? elected.partition()
                : partition.withLeader(PartitionImage.NO_LEADER, isr, elr);
    }

    private LongestLogRules logsOf(String topic, PartitionImage partition) {
        return new LongestLogRules(
                image, Objects.requireNonNull(image.topic(topic)).id(), partition);
    }

    private interface Rule {
        @Nullable Elected apply(TopicImage topic, PartitionImage partition);
    }

    private List<MetadataEvent> changes(Rule rule) {
        var events = new ArrayList<MetadataEvent>();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                Elected elected = rule.apply(topic, partition);
                if (elected != null) {
                    events.add(
                            new PartitionChanged(
                                    topic.id(), elected.partition(), elected.reason()));
                }
            }
        }
        return events;
    }

    private @Nullable Elected without(
            String topic, PartitionImage partition, int nodeId, ChangeReason ofLeader) {
        List<Integer> others = except(partition.isr(), nodeId);
        // The last replica stays in the ISR, because it has all records.
        List<Integer> isr = others.isEmpty() ? partition.isr() : others;
        List<Integer> elr = eligible.forIsr(topic, partition, isr);
        if (partition.leader() != nodeId) {
            return same(partition, isr, elr)
                    ? null
                    : new Elected(partition.withIsr(isr, elr), ChangeReason.REPLICA_FENCED);
        }
        Elected elected =
                elect(
                        topic,
                        partition,
                        isr,
                        elr,
                        id -> id != nodeId && eligible.isActive(id),
                        ofLeader);
        // The epoch is incremented even without a successor, so that the old leader is fenced.
        return elected != null
                ? elected
                : new Elected(partition.withLeader(PartitionImage.NO_LEADER, isr, elr), ofLeader);
    }

    /**
     * Elects the first replica in preference order that has all records and can lead, or returns
     * null.
     */
    private @Nullable Elected elect(
            String topic,
            PartitionImage partition,
            List<Integer> isr,
            List<Integer> elr,
            IntPredicate canLead,
            ChangeReason reason) {
        // Once logs are being compared, an unclean election follows from their reports.
        boolean mayBeUnclean =
                eligible.mayBeUnclean(topic) && !logsOf(topic, partition).hasReports();
        return elect(topic, partition, isr, elr, canLead, reason, mayBeUnclean);
    }

    private @Nullable Elected elect(
            String topic,
            PartitionImage partition,
            List<Integer> isr,
            List<Integer> elr,
            IntPredicate canLead,
            ChangeReason reason,
            boolean mayBeUnclean) {
        Integer inSync = first(partition, id -> isr.contains(id) && canLead.test(id));
        if (inSync != null) {
            return new Elected(partition.withLeader(inSync, isr, elr), reason);
        }
        Integer outside = first(partition, id -> elr.contains(id) && canLead.test(id));
        if (outside != null) {
            List<Integer> alone = List.of(outside);
            return new Elected(
                    partition.withLeader(outside, alone, eligible.forIsr(topic, partition, alone)),
                    ChangeReason.ELIGIBLE_LEADER_ELECTED);
        }
        Integer any = mayBeUnclean ? first(partition, canLead) : null;
        return any == null
                ? null
                : new Elected(
                        partition.withLeader(any, List.of(any), List.of()),
                        ChangeReason.UNCLEAN_LEADER_ELECTED);
    }

    /** Draining brokers come last. */
    private @Nullable Integer first(PartitionImage partition, IntPredicate wanted) {
        Integer drained = null;
        for (int id : partition.replicas()) {
            if (wanted.test(id)) {
                if (!draining.contains(id)) {
                    return id;
                }
                drained = drained == null ? id : drained;
            }
        }
        return drained;
    }

    private static boolean same(PartitionImage partition, List<Integer> isr, List<Integer> elr) {
        return partition.isr().equals(isr) && partition.elr().equals(elr);
    }

    private static List<Integer> except(List<Integer> ids, int nodeId) {
        return ids.stream().filter(id -> id != nodeId).toList();
    }
}
