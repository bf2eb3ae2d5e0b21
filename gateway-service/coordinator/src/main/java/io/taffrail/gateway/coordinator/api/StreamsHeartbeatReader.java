package io.taffrail.gateway.coordinator.api;

import static io.taffrail.gateway.coordinator.group.topology.TaskRole.ACTIVE;
import static io.taffrail.gateway.coordinator.group.topology.TaskRole.STANDBY;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.MemberHeartbeat;
import io.taffrail.gateway.coordinator.group.streams.StreamsHeartbeat;
import io.taffrail.gateway.coordinator.group.streams.StreamsProfile.UserEndpoint;
import io.taffrail.gateway.coordinator.group.topology.InvalidTopology;
import io.taffrail.gateway.coordinator.group.topology.TaskOffset;
import io.taffrail.gateway.coordinator.group.topology.TaskRole;
import io.taffrail.gateway.coordinator.group.topology.Topology;
import io.taffrail.gateway.coordinator.group.topology.TopologyChecks;
import io.taffrail.gateway.coordinator.group.topology.TopologyPlan;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.CopartitionGroup;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.Subtopology;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.TopicConfig;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.TopicInfo;
import org.jspecify.annotations.Nullable;

/** Converts a StreamsGroupHeartbeat request, and validates what does not depend on its group. */
public final class StreamsHeartbeatReader {
    private StreamsHeartbeatReader() {}

    public static CallResult<StreamsHeartbeat> read(
            StreamsGroupHeartbeatRequestData request, String clientId, String clientHost) {
        String violation = violation(request);
        if (violation != null) {
            return CallResult.failure(ErrorCode.INVALID_REQUEST, violation);
        }
        var at = request.userEndpoint();
        try {
            return CallResult.of(
                    new StreamsHeartbeat(
                            request.groupId(),
                            request.memberId(),
                            request.memberEpoch(),
                            request.instanceId(),
                            request.rackId(),
                            clientId,
                            clientHost,
                            request.rebalanceTimeoutMs(),
                            request.topology() == null ? null : topology(request.topology()),
                            request.activeTasks() == null ? null : owned(request),
                            request.processId(),
                            at == null ? null : new UserEndpoint(at.host(), at.port()),
                            request.clientTags() == null ? null : tags(request.clientTags()),
                            offsets(request.taskOffsets()),
                            offsets(request.taskEndOffsets()),
                            request.endpointInformationEpoch(),
                            request.shutdownApplication()));
        } catch (InvalidTopology e) {
            return CallResult.failure(e.rejection());
        }
    }

    private static @Nullable String violation(StreamsGroupHeartbeatRequestData request) {
        int epoch = request.memberEpoch();
        if (Stream.of(request.groupId(), request.memberId(), request.instanceId(), request.rackId())
                .anyMatch(id -> id != null && id.isBlank())) {
            return "the group, member, instance or rack id is empty: set it";
        }
        if (epoch < MemberHeartbeat.LEAVE_STATIC
                || (epoch == MemberHeartbeat.LEAVE_STATIC && request.instanceId() == null)) {
            return "member epoch "
                    + epoch
                    + " is invalid: use at least -1, or -2 with an instance id";
        }
        boolean hasTasks = request.activeTasks() != null;
        if (hasTasks != (request.standbyTasks() != null)
                || hasTasks != (request.warmupTasks() != null)) {
            return "the tasks are incomplete: send active, standby and warm-up tasks together";
        }
        if (Stream.of(request.taskOffsets(), request.taskEndOffsets())
                .anyMatch(each -> each != null && each.size() > TopologyPlan.TASKS_MAX)) {
            return "the member reports offsets of more than "
                    + TopologyPlan.TASKS_MAX
                    + " tasks: clean its state directory";
        }
        if (epoch != MemberHeartbeat.JOIN) {
            return request.topology() == null
                    ? null
                    : "the heartbeat has a topology: send it only when joining";
        }
        boolean ownsNothing =
                hasTasks
                        && request.activeTasks().isEmpty()
                        && request.standbyTasks().isEmpty()
                        && request.warmupTasks().isEmpty();
        if (!ownsNothing
                || request.topology() == null
                || request.rebalanceTimeoutMs() == MemberHeartbeat.UNCHANGED_MS) {
            return "the join is invalid: send a topology, a rebalance timeout and empty task lists";
        }
        return request.topology().subtopologies().stream()
                        .allMatch(each -> each.sourceTopicRegex().isEmpty())
                ? null
                : "streams groups do not support source patterns: name the topics, or set group.protocol=classic";
    }

    /** No warm-up task is ever assigned. One that is reported is a copy like a standby. */
    private static PartitionSet owned(StreamsGroupHeartbeatRequestData request) {
        return tasks(ACTIVE, request.activeTasks())
                .plus(tasks(STANDBY, request.standbyTasks()))
                .plus(tasks(STANDBY, request.warmupTasks()));
    }

    private static PartitionSet tasks(TaskRole role, List<TaskIds> ids) {
        return role.tasks(ids, TaskIds::subtopologyId, TaskIds::partitions);
    }

    private static Map<String, String> tags(
            List<StreamsGroupHeartbeatRequestData.KeyValue> listed) {
        Map<String, String> tags = new TreeMap<>();
        listed.forEach(each -> tags.put(each.key(), each.value()));
        return tags;
    }

    private static @Nullable List<TaskOffset> offsets(
            @Nullable List<StreamsGroupHeartbeatRequestData.TaskOffset> listed) {
        return listed == null
                ? null
                : listed.stream()
                        .map(each ->
                                new TaskOffset(
                                        each.subtopologyId(), each.partition(), each.offset()))
                        .toList();
    }

    private static Topology topology(StreamsGroupHeartbeatRequestData.Topology sent) {
        var value = new StreamsGroupTopologyValue().setEpoch(sent.epoch());
        for (var each : sent.subtopologies()) {
            var copartitioned =
                    each.copartitionGroups().stream()
                            .map(group ->
                                    new CopartitionGroup()
                                            .setSourceTopics(group.sourceTopics())
                                            .setRepartitionSourceTopics(
                                                    group.repartitionSourceTopics()))
                            .toList();
            var subtopology =
                    new Subtopology()
                            .setSubtopologyId(each.subtopologyId())
                            .setSourceTopics(each.sourceTopics())
                            .setRepartitionSinkTopics(each.repartitionSinkTopics())
                            .setRepartitionSourceTopics(topics(each.repartitionSourceTopics()))
                            .setStateChangelogTopics(topics(each.stateChangelogTopics()))
                            .setCopartitionGroups(copartitioned);
            value.subtopologies().add(subtopology);
        }
        return TopologyChecks.validated(value);
    }

    private static List<TopicInfo> topics(List<StreamsGroupHeartbeatRequestData.TopicInfo> sent) {
        List<TopicInfo> topics = new ArrayList<>();
        for (var topic : sent) {
            var configs =
                    topic.topicConfigs().stream()
                            .map(each ->
                                    new TopicConfig().setKey(each.key()).setValue(each.value()))
                            .toList();
            topics.add(
                    new TopicInfo()
                            .setName(topic.name())
                            .setPartitions(topic.partitions())
                            .setReplicationFactor(topic.replicationFactor())
                            .setTopicConfigs(configs));
        }
        return topics;
    }
}
