package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerHeartbeatResult;
import io.taffrail.gateway.coordinator.group.consumer.Heartbeat;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * ConsumerGroupHeartbeat 0–1 (KIP-848; version 1 adds client-generated member ids and regular
 * expressions).
 */
final class ConsumerGroupHeartbeatHandler implements ApiHandler {

    private static final int OWN_MEMBER_IDS_FROM = 1;

    private final GroupRequestRouter coordinator;

    ConsumerGroupHeartbeatHandler(GroupRequestRouter coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 0, 1);
    }

    @Override
    public void handle(Exchange exchange) {
        coordinator
                .route(heartbeat(exchange))
                .thenAccept(response -> exchange.respond(response(response)));
    }

    private static Heartbeat heartbeat(Exchange exchange) {
        var request = exchange.request(ConsumerGroupHeartbeatRequestData.class);
        return new Heartbeat(
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                request.instanceId(),
                request.rackId(),
                request.rebalanceTimeoutMs(),
                request.subscribedTopicNames(),
                request.subscribedTopicRegex(),
                request.serverAssignor(),
                owned(request.topicPartitions()),
                exchange.clientId(),
                String.valueOf(exchange.peer().getAddress()),
                exchange.version() >= OWN_MEMBER_IDS_FROM,
                // Permissions can change before the coordinator resolves the expression.
                topic -> exchange.access().allows(Operation.DESCRIBE, ResourceKind.TOPIC, topic));
    }

    private static @Nullable PartitionSet owned(
            @Nullable List<ConsumerGroupHeartbeatRequestData.TopicPartitions> topics) {
        if (topics == null) {
            return null;
        }
        Map<UUID, Collection<Integer>> owned = new HashMap<>();
        for (var topic : topics) {
            owned.computeIfAbsent(WireIds.java(topic.topicId()), _ -> new ArrayList<>())
                    .addAll(topic.partitions());
        }
        return PartitionSet.of(owned);
    }

    private static ConsumerGroupHeartbeatResponseData response(
            CallResult<ConsumerHeartbeatResult> response) {
        return switch (response) {
            case CallResult.Success<ConsumerHeartbeatResult> given -> response(given.value());
            case CallResult.Failure<ConsumerHeartbeatResult> rejected ->
                    new ConsumerGroupHeartbeatResponseData()
                            .setErrorCode(ErrorTable.code(rejected.rejected().reason()))
                            .setErrorMessage(rejected.rejected().message());
        };
    }

    private static ConsumerGroupHeartbeatResponseData response(ConsumerHeartbeatResult response) {
        return new ConsumerGroupHeartbeatResponseData()
                .setMemberId(response.memberId())
                .setMemberEpoch(response.memberEpoch())
                .setHeartbeatIntervalMs(response.heartbeatIntervalMs())
                .setAssignment(assignment(response.assignment()));
    }

    private static @Nullable Assignment assignment(@Nullable PartitionSet partitions) {
        if (partitions == null) {
            return null;
        }
        var assignment = new Assignment();
        for (UUID topicId : partitions.topics()) {
            assignment
                    .topicPartitions()
                    .add(
                            new TopicPartitions()
                                    .setTopicId(WireIds.wire(topicId))
                                    .setPartitions(partitions.partitions(topicId)));
        }
        return assignment;
    }
}
