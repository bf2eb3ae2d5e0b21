package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.share.ShareProtocol;
import io.taffrail.gateway.coordinator.group.share.ShareRequest;
import io.taffrail.gateway.coordinator.group.share.ShareRequest.Description;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.access.AuthorizedOperations;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** ShareGroupHeartbeat 1 and ShareGroupDescribe 1 (KIP-932). */
record ShareGroupHandlers(GroupRequestRouter coordinator, Supplier<MetadataImage> image) {

    /** A handler whose response comes from a future. */
    record Handler(ApiRange range, Function<Exchange, CompletableFuture<? extends ApiMessage>> work)
            implements ApiHandler {
        @Override
        public void handle(Exchange exchange) {
            var unused =
                    work.apply(exchange)
                            .whenComplete((response, failure) ->
                                    exchange.attempt(() -> {
                                        if (failure != null) {
                                            throw new IllegalStateException(failure);
                                        }
                                        exchange.respond(response);
                                    }));
        }
    }

    List<ApiHandler> all() {
        return List.of(
                new Handler(ApiRange.of(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, 1), this::heartbeat),
                new Handler(ApiRange.of(ApiKeys.SHARE_GROUP_DESCRIBE, 1, 1), this::describe));
    }

    static <T> CompletableFuture<List<T>> allOf(Stream<CompletableFuture<T>> steps) {
        List<CompletableFuture<T>> all = steps.toList();
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> all.stream().map(CompletableFuture::join).toList());
    }

    CompletableFuture<CallResult<Description>> describe(Exchange exchange, String groupId) {
        if (exchange.access().allows(Operation.DESCRIBE, ResourceKind.GROUP, groupId)) {
            return coordinator.route(new ShareRequest.Describe(groupId));
        }
        exchange.recordDenial();
        return CompletableFuture.completedFuture(
                CallResult.failure(
                        ErrorCode.GROUP_AUTHORIZATION_FAILED,
                        "DESCRIBE on group " + groupId + " is required: add an ACL"));
    }

    private CompletableFuture<ShareGroupHeartbeatResponseData> heartbeat(Exchange exchange) {
        var request = exchange.request(ShareGroupHeartbeatRequestData.class);

        var heartbeat =
                new ShareRequest.Heartbeat(
                        request.groupId(),
                        request.memberId(),
                        request.memberEpoch(),
                        request.rackId(),
                        request.subscribedTopicNames(),
                        exchange.clientId(),
                        String.valueOf(exchange.peer().getAddress()));
        return coordinator
                .route(heartbeat)
                .thenApply(result ->
                        result.fold(
                                assigned -> accepted(request.memberId(), assigned),
                                ShareGroupHandlers::rejectedHeartbeat));
    }

    private static ShareGroupHeartbeatResponseData accepted(
            String memberId, ShareRequest.Assigned assigned) {
        var response =
                new ShareGroupHeartbeatResponseData()
                        .setMemberId(memberId)
                        .setMemberEpoch(assigned.memberEpoch())
                        .setHeartbeatIntervalMs(assigned.heartbeatIntervalMs());
        var topics = assigned.topics();
        if (topics == null) {
            return response.setAssignment(null);
        }
        var assignment = new ShareGroupHeartbeatResponseData.Assignment();
        for (var topic : topics) {
            assignment
                    .topicPartitions()
                    .add(
                            new ShareGroupHeartbeatResponseData.TopicPartitions()
                                    .setTopicId(WireIds.wire(topic.id()))
                                    .setPartitions(topic.numbers()));
        }
        return response.setAssignment(assignment);
    }

    private static ShareGroupHeartbeatResponseData rejectedHeartbeat(Rejection why) {
        return new ShareGroupHeartbeatResponseData()
                .setErrorCode(ErrorTable.code(why.reason()))
                .setErrorMessage(why.message());
    }

    private CompletableFuture<ShareGroupDescribeResponseData> describe(Exchange exchange) {
        var request = exchange.request(ShareGroupDescribeRequestData.class);

        return allOf(
                        request.groupIds().stream()
                                .map(id ->
                                        describe(exchange, id)
                                                .thenApply(
                                                        group -> described(exchange, id, group))))
                .thenApply(groups -> new ShareGroupDescribeResponseData().setGroups(groups));
    }

    private DescribedGroup described(Exchange exchange, String id, CallResult<Description> result) {
        var request = exchange.request(ShareGroupDescribeRequestData.class);
        Access access = exchange.access();
        int operations =
                request.includeAuthorizedOperations()
                        ? AuthorizedOperations.ofGroup(access, id)
                        : AuthorizedOperations.OMITTED;
        return result.flatMap(group -> visible(group, access))
                .fold(
                        group -> described(group).setAuthorizedOperations(operations),
                        why ->
                                new DescribedGroup()
                                        .setErrorCode(ErrorTable.code(why.reason()))
                                        .setErrorMessage(why.message()))
                .setGroupId(id);
    }

    private static CallResult<Description> visible(Description group, Access access) {
        return group.members().values().stream()
                        .flatMap(member -> member.topicNames().stream())
                        .allMatch(topic ->
                                access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, topic))
                ? CallResult.of(group)
                : CallResult.failure(
                        ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                        "the group consumes topics that you are not authorized to describe");
    }

    private DescribedGroup described(Description group) {
        var described =
                new DescribedGroup()
                        .setGroupState(group.state())
                        .setGroupEpoch(group.epoch())
                        .setAssignmentEpoch(group.epoch())
                        .setAssignorName("simple");

        for (var entry : group.members().entrySet()) {
            var member = entry.getValue();
            var assignment = new ShareGroupDescribeResponseData.Assignment();
            for (var topic : ShareProtocol.assigned(member, image.get())) {
                assignment
                        .topicPartitions()
                        .add(
                                new ShareGroupDescribeResponseData.TopicPartitions()
                                        .setTopicId(WireIds.wire(topic.id()))
                                        .setTopicName(topic.name())
                                        .setPartitions(topic.numbers()));
            }
            described
                    .members()
                    .add(
                            new ShareGroupDescribeResponseData.Member()
                                    .setMemberId(entry.getKey())
                                    .setRackId(member.rackId())
                                    .setMemberEpoch(group.epoch())
                                    .setClientId(member.clientId())
                                    .setClientHost(member.clientHost())
                                    .setSubscribedTopicNames(member.topicNames())
                                    .setAssignment(assignment));
        }
        return described;
    }
}
