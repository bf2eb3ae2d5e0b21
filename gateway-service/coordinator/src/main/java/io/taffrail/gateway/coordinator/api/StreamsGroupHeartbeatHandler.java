package io.taffrail.gateway.coordinator.api;

import static io.taffrail.gateway.coordinator.group.topology.TaskRole.ACTIVE;
import static io.taffrail.gateway.coordinator.group.topology.TaskRole.STANDBY;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.streams.StreamsHeartbeatResult;
import io.taffrail.gateway.coordinator.group.streams.StreamsHeartbeatResult.Served;
import io.taffrail.gateway.coordinator.group.topology.StreamsStatus;
import io.taffrail.gateway.coordinator.group.topology.StreamsStatus.Code;
import io.taffrail.gateway.coordinator.group.topology.TaskRole;
import io.taffrail.gateway.coordinator.group.topology.TopologyPlan;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;

/**
 * StreamsGroupHeartbeat 0–1 (KIP-1071; version 1 reports missing client tags). If internal topics
 * are missing, the response waits for their creation, and reports its failure.
 */
final class StreamsGroupHeartbeatHandler implements ApiHandler {
    private static final int TAGS_FROM = 1;

    // Kafka's defaults, which have no public settings.
    private static final int TASK_OFFSET_INTERVAL_MS = 60_000;
    private static final long ACCEPTABLE_RECOVERY_LAG = 10_000;

    private final GroupRequestRouter coordinator;
    private final StreamsTopicCreation topics;

    StreamsGroupHeartbeatHandler(GroupRequestRouter coordinator, StreamsTopicCreation topics) {
        this.coordinator = coordinator;
        this.topics = topics;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.STREAMS_GROUP_HEARTBEAT, 0, 1);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(StreamsGroupHeartbeatRequestData.class);
        StreamsHeartbeatReader.read(
                        request, exchange.clientId(), String.valueOf(exchange.peer().getAddress()))
                .thenRequest(beat -> coordinator.route(beat))
                .thenAccept(response ->
                        response.accept(
                                result -> respond(exchange, request, result),
                                why -> exchange.respond(rejected(why))));
    }

    private static StreamsGroupHeartbeatResponseData rejected(Rejection why) {
        return new StreamsGroupHeartbeatResponseData()
                .setErrorCode(ErrorTable.code(why.reason()))
                .setErrorMessage(why.message());
    }

    private void respond(
            Exchange exchange,
            StreamsGroupHeartbeatRequestData request,
            StreamsHeartbeatResult result) {
        var response = response(result, exchange.version()).setMemberId(request.memberId());
        TopologyPlan plan = result.plan();
        StreamsStatus problem = plan == null ? null : plan.problem();
        if (plan == null || problem == null || problem.code() != Code.MISSING_INTERNAL_TOPICS) {
            exchange.respond(response);
            return;
        }
        topics.create(request.groupId(), plan, exchange)
                .thenAccept(failure -> {
                    if (failure.isPresent()) {
                        var explained =
                                new StreamsStatus(
                                        problem.code(), problem.detail() + "; " + failure.get());
                        Collections.replaceAll(
                                response.status(), status(problem), status(explained));
                    } else {
                        response.setHeartbeatIntervalMs(
                                Math.min(
                                        result.heartbeatIntervalMs(),
                                        StreamsHeartbeatResult.WAITING_INTERVAL_MS));
                    }
                    exchange.respond(response);
                });
    }

    private static StreamsGroupHeartbeatResponseData response(
            StreamsHeartbeatResult result, short version) {
        var response =
                new StreamsGroupHeartbeatResponseData()
                        .setMemberEpoch(result.memberEpoch())
                        .setHeartbeatIntervalMs(result.heartbeatIntervalMs())
                        .setEndpointInformationEpoch(result.endpointsEpoch());
        if (result.memberEpoch() >= 0) {
            response.setTaskOffsetIntervalMs(TASK_OFFSET_INTERVAL_MS)
                    .setAcceptableRecoveryLag(ACCEPTABLE_RECOVERY_LAG);
        }
        for (StreamsStatus each : result.statuses()) {
            if (each.code() != Code.MISSING_CLIENT_TAGS || version >= TAGS_FROM) {
                response.status().add(status(each));
            }
        }
        PartitionSet tasks = result.tasks();
        if (tasks != null) {
            response.setActiveTasks(ids(ACTIVE, tasks))
                    .setStandbyTasks(ids(STANDBY, tasks))
                    .setWarmupTasks(List.of());
        }
        if (result.endpoints() != null) {
            response.setPartitionsByUserEndpoint(
                    result.endpoints().stream().map(StreamsGroupHeartbeatHandler::served).toList());
        }
        return response;
    }

    private static Status status(StreamsStatus status) {
        return new Status()
                .setStatusCode(
                        StreamsGroupHeartbeatResponse.Status.valueOf(status.code().name()).code())
                .setStatusDetail(status.detail());
    }

    private static List<TaskIds> ids(TaskRole role, PartitionSet tasks) {
        return role.list(
                tasks,
                (id, partitions) -> new TaskIds().setSubtopologyId(id).setPartitions(partitions));
    }

    private static EndpointToPartitions served(Served served) {
        return new EndpointToPartitions()
                .setUserEndpoint(
                        new Endpoint()
                                .setHost(served.endpoint().host())
                                .setPort(served.endpoint().port()))
                .setActivePartitions(partitions(served.active()))
                .setStandbyPartitions(partitions(served.standby()));
    }

    private static List<TopicPartition> partitions(Map<String, List<Integer>> byTopic) {
        return byTopic.entrySet().stream()
                .map(each ->
                        new TopicPartition().setTopic(each.getKey()).setPartitions(each.getValue()))
                .toList();
    }
}
