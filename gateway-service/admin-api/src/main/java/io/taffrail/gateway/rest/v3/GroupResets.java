package io.taffrail.gateway.rest.v3;

import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.lag.LogBounds;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.GroupCalls.Committed;
import io.taffrail.gateway.link.GroupDirectory.Description;
import io.taffrail.gateway.link.GroupDirectory.Member;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.reset.MovedOffset;
import io.taffrail.gateway.reset.ResetRule;
import io.taffrail.gateway.reset.ResetTarget;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Moves or deletes the offsets of a group. An active member would continue at its own position and
 * commit over the new offsets, so a group with members is refused.
 */
public final class GroupResets {

    private static final String NO_MEMBER = "";
    private static final int NO_EPOCH = -1;
    private static final int MEMBERS_NAMED_MAX = 10;

    private final Cluster cluster;
    private final ConsumerGroups groups;
    private final PartitionReader reader;

    public GroupResets(Cluster cluster, ConsumerGroups groups, PartitionReader reader) {
        this.cluster = cluster;
        this.groups = groups;
        this.reader = reader.of(Isolation.COMMITTED);
    }

    long nowMs() {
        return groups.nowMs();
    }

    /**
     * What a reset would do, by topic and partition.
     *
     * @param ofTopics the partitions of topics that were chosen
     * @param chosen partitions that were chosen one by one; when there are none of both, it is
     *     about those that the target means by itself
     */
    List<MovedOffset> plan(
            Description group,
            ResetTarget target,
            Collection<TopicPartition> ofTopics,
            Collection<TopicPartition> chosen) {
        refuseWhileActive(group);
        Map<TopicPartition, Long> committed =
                cluster.answer(cluster.groupDirectory().offsets(group.group()));
        Map<TopicPartition, Long> likeGroup = otherGroup(target);
        var partitions =
                new TreeSet<>(
                        Comparator.comparing(TopicPartition::topic)
                                .thenComparingInt(TopicPartition::partition));
        partitions.addAll(ResetRule.partitions(target, ofTopics, chosen, committed, likeGroup));
        partitions.removeIf(each -> isGone(each, committed));
        if (partitions.isEmpty()) {
            throw Cluster.invalid(
                    "There is no partition to reset: group "
                            + group.group()
                            + " has no committed offsets in existing topics. Specify topics or partitions.");
        }
        partitions.forEach(this::require);
        return plan(target, partitions, committed, likeGroup);
    }

    /** A deleted topic has no offsets to move, and is refused when the request names it. */
    private boolean isGone(TopicPartition partition, Map<TopicPartition, Long> committed) {
        return committed.containsKey(partition)
                && cluster.image().partition(partition.topic(), partition.partition()) == null;
    }

    private void require(TopicPartition partition) {
        cluster.partition(cluster.image().clusterId(), partition.topic(), partition.partition());
    }

    private Map<TopicPartition, Long> otherGroup(ResetTarget target) {
        if (!(target instanceof ResetTarget.LikeGroup other)) {
            return Map.of();
        }
        groups.group(cluster.image().clusterId(), other.group());
        return cluster.answer(cluster.groupDirectory().offsets(other.group()));
    }

    private List<MovedOffset> plan(
            ResetTarget target,
            Collection<TopicPartition> partitions,
            Map<TopicPartition, Long> committed,
            Map<TopicPartition, Long> likeGroup) {
        LogBounds bounds = LogBounds.of(reader, partitions).join();
        Map<TopicPartition, Answer<Long>> byTime =
                target instanceof ResetTarget.Since since
                        ? reader.offsets(partitions, since.timestampMs()).join()
                        : Map.of();
        List<MovedOffset> plan = new ArrayList<>();
        List<TopicPartition> without = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            long start = known(partition, bounds.start(partition), bounds);
            long end = known(partition, bounds.end(partition), bounds);
            Long before = committed.get(partition);
            Long wanted =
                    ResetRule.wanted(
                            target,
                            partition,
                            before,
                            start,
                            end,
                            likeGroup.get(partition),
                            value(byTime.get(partition)));
            if (wanted == null) {
                without.add(partition);
            } else {
                plan.add(new MovedOffset(partition, before, wanted, start, end));
            }
        }
        if (!without.isEmpty()) {
            throw Cluster.invalid(ResetRule.objection(target, without));
        }
        return plan;
    }

    /** The bound, which must have been learned. */
    static long known(TopicPartition partition, @Nullable Long bound, LogBounds bounds) {
        if (bound != null) {
            return bound;
        }
        Rejected objection = bounds.objection(partition);
        throw new ProblemException(
                Cluster.problem(
                        objection != null
                                ? objection
                                : new Rejected(
                                        Rejection.UNKNOWN_TOPIC_OR_PARTITION,
                                        "Partition " + partition + " has been deleted.")));
    }

    private @Nullable Long value(@Nullable Answer<Long> answer) {
        return switch (answer) {
            case null -> null;
            case Answer.Given<Long> given -> given.value();
            case Answer.Refused<Long> refused ->
                    throw new ProblemException(Cluster.problem(refused.rejected()));
        };
    }

    void carryOut(Description group, List<MovedOffset> plan) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        plan.forEach(moved -> offsets.put(moved.partition(), moved.after()));
        Answer<Committed> answer =
                cluster.groupCalls().commit(group.group(), NO_MEMBER, NO_EPOCH, offsets).join();
        if (answer instanceof Answer.Refused<Committed> refused) {
            boolean hasMembersNow =
                    switch (refused.rejected().reason()) {
                        case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION, STALE_MEMBER_EPOCH -> true;
                        default -> false;
                    };
            if (hasMembersNow) {
                refuseWhileActive(groups.group(cluster.image().clusterId(), group.group()));
            }
            throw new ProblemException(Cluster.problem(refused.rejected()));
        }
    }

    void delete(Description group) {
        refuseWhileActive(group);
        cluster.answer(cluster.groupDirectory().delete(group.group()));
    }

    void forget(Description group, List<TopicPartition> partitions) {
        cluster.answer(cluster.groupDirectory().forget(group.group(), partitions));
    }

    private static void refuseWhileActive(Description group) {
        List<Member> members = group.members();
        if (members.isEmpty()) {
            return;
        }
        List<String> clients = members.stream().map(Member::clientId).distinct().toList();
        String named = clients.stream().limit(MEMBERS_NAMED_MAX).collect(Collectors.joining(", "));
        throw new ProblemException(
                Cluster.problem(
                        new Rejected(
                                Rejection.NON_EMPTY_GROUP,
                                "Group "
                                        + group.group()
                                        + " is active. Stop its "
                                        + members.size()
                                        + (members.size() == 1 ? " consumer (" : " consumers (")
                                        + named
                                        + (clients.size() > MEMBERS_NAMED_MAX ? ", …" : "")
                                        + ") and retry.")));
    }
}
