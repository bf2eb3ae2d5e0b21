package io.taffrail.gateway.admin;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupAdmin.Description;
import io.taffrail.gateway.clusterclient.GroupAdmin.Member;
import io.taffrail.gateway.clusterclient.GroupCalls.Committed;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.plan.Effect;
import io.taffrail.plan.MirroredChanges;
import io.taffrail.plan.OffsetToken;
import io.taffrail.plan.Plan;
import io.taffrail.plan.PlannedPartition;
import io.taffrail.plan.Position;
import io.taffrail.plan.ResetPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resets or deletes a group's offsets. A group with members is rejected, because an active member
 * would continue from its own position and overwrite the new offsets.
 */
public final class GroupResets {

    private static final String NO_MEMBER = "";
    private static final int NO_EPOCH = -1;
    private static final int MEMBERS_NAMED_MAX = 10;

    private final Cluster cluster;
    private final ConsumerGroups groups;
    private final GatewayView view;

    public GroupResets(Cluster cluster, ConsumerGroups groups, PartitionReader reader) {
        this.cluster = cluster;
        this.groups = groups;
        this.view = new GatewayView(cluster, reader.of(Isolation.COMMITTED));
    }

    /**
     * @param selection null for all partitions that the position or the group has offsets for
     */
    ResetPlan plan(Description group, String to, ResetPlan.@Nullable Selection selection) {
        Position position = ResetPlan.parse(to, groups.nowMs());
        requireInactive(group);
        if (position instanceof Position.Group other) {
            groups.group(cluster.image().clusterId(), other.group());
        }
        ResetPlan plan = ResetPlan.of(view, group.group(), position, selection);
        plan.topicIds()
                .keySet()
                .forEach(topic -> cluster.require(Operation.READ, ResourceKind.TOPIC, topic));
        return plan;
    }

    void apply(Description group, ResetPlan plan) {
        if (plan.moves().isEmpty()) {
            return;
        }
        Map<TopicPartition, Long> offsets = new HashMap<>();
        plan.moves()
                .forEach(move ->
                        offsets.put(GatewayView.toTopicPartition(move.partition()), move.after()));
        CallResult<Committed> response =
                cluster.groupCalls().commit(group.group(), NO_MEMBER, NO_EPOCH, offsets).join();
        if (response instanceof CallResult.Failure<Committed> rejected) {
            boolean hasMembersNow =
                    switch (rejected.rejected().reason()) {
                        case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION, STALE_MEMBER_EPOCH -> true;
                        default -> false;
                    };
            if (hasMembersNow) {
                requireInactive(groups.group(cluster.image().clusterId(), group.group()));
            }
            throw new ProblemException(Cluster.problem(rejected.rejected()));
        }
    }

    void delete(Description group) {
        requireInactive(group);
        PlanRequest.ofThread().confirm(() -> deletion(group));
        cluster.await(cluster.groupDirectory().delete(group.group()));
    }

    private Plan deletion(Description described) {
        String group = described.group();
        Map<PlannedPartition, Long> offsets = view.committed(group);
        List<Effect> effects = new ArrayList<>(List.of(Effect.ofGroupDeletion(group, offsets)));
        if (!cluster.caller().now().isUnlimited()) {
            effects.add(Effect.HIDDEN_OFFSETS);
        }
        effects.addAll(returnOf(described, offsets.keySet().stream().map(PlannedPartition::topic)));
        String token = new OffsetToken(offsets, Map.of()).toString();
        return Plan.of("delete_group", "consumer_group_id", group, "offsets", token)
                .withEffects(() -> effects);
    }

    /**
     * @param partitions partitions of the topic
     */
    void deleteOffsets(Description group, String topic, List<TopicPartition> partitions) {
        PlanRequest.ofThread().confirm(() -> offsetDeletion(group, topic, partitions));
        cluster.await(cluster.groupDirectory().deleteOffsets(group.group(), partitions));
    }

    private Plan offsetDeletion(Description group, String topic, List<TopicPartition> partitions) {
        cluster.require(Operation.READ, ResourceKind.TOPIC, topic);
        if (group.members().stream()
                .flatMap(member -> member.assigned().stream())
                .anyMatch(each -> each.topic().equals(topic))) {
            throw Cluster.rejected(
                    ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC,
                    "Group "
                            + group.group()
                            + " is consuming topic "
                            + topic
                            + ". Stop its consumers and retry.");
        }
        UUID topicId = view.topic(topic).id();
        List<Map<String, @Nullable Object>> targets =
                view.committed(group.group()).entrySet().stream()
                        .filter(each ->
                                partitions.contains(GatewayView.toTopicPartition(each.getKey())))
                        .map(each ->
                                Plan.target(
                                        "consumer_group_id",
                                        group.group(),
                                        "topic_name",
                                        topic,
                                        "topic_id",
                                        topicId,
                                        "partition_id",
                                        each.getKey().number(),
                                        "offset",
                                        each.getValue()))
                        .toList();
        String text =
                "This deletes the committed offsets of group %s in %s of %s."
                        .formatted(group.group(), Effect.count(targets.size(), "partition"), topic);
        return new Plan("delete_offsets", targets)
                .withEffects(() ->
                        Stream.concat(
                                        Stream.of(new Effect(text, true)),
                                        returnOf(group, Stream.of(topic)).stream())
                                .toList());
    }

    /** A deletion is accepted, because the source may not have the group. */
    private List<Effect> returnOf(Description group, Stream<String> topics) {
        MetadataImage image = cluster.image();
        return !group.hasHadMembers()
                        && topics.anyMatch(topic -> MirrorConfigs.isMirrored(image, topic))
                ? List.of(MirroredChanges.ofDeletion("Group " + group.group()))
                : List.of();
    }

    /** Rejects a change of offsets in these topics that their mirror would undo. */
    void requireLasting(Description group, ResetPlan plan) {
        MetadataImage image = cluster.image();
        plan.moves().stream()
                .filter(move -> move.before() != null)
                .map(move -> move.partition().topic())
                .filter(topic -> !group.hasHadMembers() && MirrorConfigs.isMirrored(image, topic))
                .findFirst()
                .ifPresent(topic -> {
                    throw MirroredChanges.ofOffsets(group.group(), topic, "?force=true");
                });
    }

    private static void requireInactive(Description group) {
        List<Member> members = group.members();
        if (members.isEmpty()) {
            return;
        }
        List<String> clients = members.stream().map(Member::clientId).distinct().toList();
        String named = clients.stream().limit(MEMBERS_NAMED_MAX).collect(Collectors.joining(", "));
        throw new ProblemException(
                Cluster.problem(
                        new Rejection(
                                ErrorCode.NON_EMPTY_GROUP,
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
