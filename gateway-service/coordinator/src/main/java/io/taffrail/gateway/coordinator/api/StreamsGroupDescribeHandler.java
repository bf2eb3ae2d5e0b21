package io.taffrail.gateway.coordinator.api;

import static io.taffrail.gateway.coordinator.group.topology.TaskRole.ACTIVE;
import static io.taffrail.gateway.coordinator.group.topology.TaskRole.STANDBY;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.streams.StreamsMember;
import io.taffrail.gateway.coordinator.group.streams.StreamsProfile;
import io.taffrail.gateway.coordinator.group.streams.StreamsRequest;
import io.taffrail.gateway.coordinator.group.topology.TaskOffset;
import io.taffrail.gateway.coordinator.group.topology.TaskPlacement;
import io.taffrail.kernel.access.Access;
import io.taffrail.protocol.access.AuthorizedOperations;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * StreamsGroupDescribe 0–1 (KIP-1071). Version 1 can request a description of the processors, which
 * is never stored.
 */
final class StreamsGroupDescribeHandler implements ApiHandler {
    private static final byte DESCRIPTION_NOT_STORED = 1;

    private final GroupRequestRouter coordinator;

    StreamsGroupDescribeHandler(GroupRequestRouter coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.STREAMS_GROUP_DESCRIBE, 0, 1);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(StreamsGroupDescribeRequestData.class);
        var groups =
                request.groupIds().stream()
                        .map(id -> describe(id, request, exchange.access()))
                        .toList();
        CompletableFuture.allOf(groups.toArray(CompletableFuture<?>[]::new))
                .thenRun(() ->
                        exchange.respond(
                                new StreamsGroupDescribeResponseData()
                                        .setGroups(
                                                groups.stream()
                                                        .map(CompletableFuture::join)
                                                        .toList())));
    }

    private CompletableFuture<DescribedGroup> describe(
            String groupId, StreamsGroupDescribeRequestData request, Access access) {
        var group = new DescribedGroup().setGroupId(groupId);
        if (groupId.isEmpty()) {
            return CompletableFuture.completedFuture(
                    group.setErrorCode(Errors.INVALID_GROUP_ID.code()));
        }
        return coordinator
                .route(new StreamsRequest.Describe(groupId))
                .thenApply(response ->
                        response.fold(
                                found -> {
                                    if (request.includeAuthorizedOperations()) {
                                        group.setAuthorizedOperations(
                                                AuthorizedOperations.ofGroup(access, groupId));
                                    }
                                    if (request.includeTopologyDescription()) {
                                        group.setTopologyDescriptionStatus(DESCRIPTION_NOT_STORED);
                                    }
                                    return fill(group, found);
                                },
                                why ->
                                        group.setErrorCode(ErrorTable.code(why.reason()))
                                                .setErrorMessage(why.message())));
    }

    private static DescribedGroup fill(DescribedGroup group, StreamsRequest.Description found) {
        for (StreamsMember each : found.members()) {
            group.members()
                    .add(member(each, found.targets().getOrDefault(each.id(), PartitionSet.EMPTY)));
        }
        return group.setGroupState(found.state())
                .setGroupEpoch(found.epoch())
                .setAssignmentEpoch(found.targetEpoch())
                .setAssignorName(TaskPlacement.ASSIGNOR)
                .setTopology(found.plan().described());
    }

    private static Member member(StreamsMember member, PartitionSet target) {
        StreamsProfile profile = member.profile();
        var at = profile.endpoint();
        var described =
                new Member()
                        .setMemberId(member.id())
                        .setMemberEpoch(member.epoch())
                        .setInstanceId(profile.instanceId())
                        .setRackId(profile.rackId())
                        .setClientId(profile.clientId())
                        .setClientHost(profile.clientHost())
                        .setTopologyEpoch(profile.topologyEpoch())
                        .setProcessId(profile.processId())
                        .setUserEndpoint(
                                at == null
                                        ? null
                                        : new Endpoint().setHost(at.host()).setPort(at.port()))
                        .setTaskOffsets(offsets(member.offsets()))
                        .setTaskEndOffsets(offsets(member.endOffsets()))
                        .setAssignment(assignment(member.tasks()))
                        .setTargetAssignment(assignment(target));
        profile.tags()
                .forEach((name, text) ->
                        described.clientTags().add(new KeyValue().setKey(name).setValue(text)));
        return described;
    }

    private static List<StreamsGroupDescribeResponseData.TaskOffset> offsets(
            List<TaskOffset> offsets) {
        return offsets.stream()
                .map(each ->
                        new StreamsGroupDescribeResponseData.TaskOffset()
                                .setSubtopologyId(each.subtopology())
                                .setPartition(each.partition())
                                .setOffset(each.offset()))
                .toList();
    }

    private static Assignment assignment(PartitionSet tasks) {
        BiFunction<String, List<Integer>, TaskIds> ids =
                (id, partitions) -> new TaskIds().setSubtopologyId(id).setPartitions(partitions);
        return new Assignment()
                .setActiveTasks(ACTIVE.list(tasks, ids))
                .setStandbyTasks(STANDBY.list(tasks, ids));
    }
}
