package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.dashboard.ClusterViews.Problem;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** JSON views of consumer groups. Offsets are strings. */
public final class GroupViews {

    private GroupViews() {}

    /**
     * @param total how many groups match, on all pages
     */
    public record GroupPage(int total, List<Group> items) {}

    /**
     * @param protocol classic or consumer
     * @param state as Kafka names it
     * @param members null when the group was not measured
     * @param coordinator the gateway, or null
     * @param lagRecords null when the group was not measured
     * @param lagSeconds the highest of all partitions; null when unknown
     * @param mirrored whether a mirror maintains offsets of the group
     */
    public record Group(
            String group,
            String protocol,
            String state,
            @Nullable Integer members,
            @Nullable Integer coordinator,
            @Nullable String lagRecords,
            @Nullable Double lagSeconds,
            List<String> topics,
            boolean mirrored) {}

    /**
     * @param epoch null if the coordinator does not report it
     * @param assignor empty without one
     * @param standing why the group is lagging, or its other problem; null while it keeps up
     * @param readPerS the records consumed per second, from its committed offsets of the last 30
     *     seconds; null if not measured yet
     * @param writtenPerS the records produced to its partitions per second
     * @param measured false if the last snapshot did not measure the group, so that its status and
     *     rates are unknown
     * @param complete false if a partition is unavailable
     * @param hasHiddenTopics whether partitions that the caller may not describe are omitted
     * @param mirroredTopics the topics in which a mirror maintains the group's offsets
     */
    public record GroupDetail(
            String group,
            String protocol,
            String state,
            @Nullable Integer epoch,
            @Nullable Integer coordinator,
            String assignor,
            Map<String, Member> members,
            List<Position> partitions,
            @Nullable Problem standing,
            @Nullable Double readPerS,
            @Nullable Double writtenPerS,
            boolean measured,
            boolean complete,
            boolean hasHiddenTopics,
            List<String> mirroredTopics) {}

    /**
     * @param instanceId {@code group.instance.id}, or null
     * @param assigned partitions by topic
     * @param tasks null outside a streams group
     */
    public record Member(
            String clientId,
            @Nullable String host,
            @Nullable String instanceId,
            Map<String, List<Integer>> assigned,
            GroupAdmin.@Nullable Tasks tasks) {}

    /**
     * The group's offset and lag in a partition.
     *
     * @param committed the committed offset, or null
     * @param start null while the partition is unavailable; likewise {@code end} and {@code
     *     records}
     * @param member the member that the partition is assigned to, or null
     * @param stuckSinceMs since when that member has committed nothing although there are records
     *     to read; null while it makes progress
     */
    public record Position(
            String topic,
            int partition,
            @Nullable String committed,
            @Nullable String start,
            @Nullable String end,
            @Nullable String records,
            @Nullable Double seconds,
            @Nullable String member,
            @Nullable Long stuckSinceMs) {}
}
