package io.taffrail.gateway.coordinator.api;

import static io.taffrail.gateway.coordinator.api.ShareCommands.send;
import static io.taffrail.gateway.coordinator.api.ShareGroupHandlers.allOf;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.QueueLeaders;
import io.taffrail.gateway.coordinator.api.ShareGroupHandlers.Handler;
import io.taffrail.gateway.coordinator.group.DirectoryRequest;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Topic;
import io.taffrail.gateway.coordinator.group.share.ShareRequest;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * DescribeShareGroupOffsets 0–1, AlterShareGroupOffsets 0 and DeleteShareGroupOffsets 0 (KIP-932;
 * KIP-1226 lag). The coordinator knows the group's topics, and partition leaders do the work.
 */
record ShareOffsetHandlers(
        GroupRequestRouter coordinator, Supplier<MetadataImage> image, QueueLeaders leaders) {

    List<ApiHandler> all() {
        return List.of(
                new Handler(
                        ApiRange.of(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, 0, 1), this::describe),
                new Handler(ApiRange.of(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0, 0), this::alter),
                new Handler(ApiRange.of(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, 0, 0), this::delete));
    }

    private CallResult<TopicImage> topic(Exchange exchange, Operation operation, String name) {
        if (!exchange.access().allows(operation, ResourceKind.TOPIC, name)) {
            return CallResult.failure(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    operation + " on topic " + name + " is required: add an ACL");
        }
        TopicImage topic = image.get().topic(name);
        return topic == null
                ? CallResult.failure(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "topic " + name + " does not exist")
                : CallResult.of(topic);
    }

    private static Uuid idOf(CallResult<TopicImage> topic) {
        return topic.fold(found -> WireIds.wire(found.id()), _ -> Uuid.ZERO_UUID);
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseData> describe(Exchange exchange) {
        return allOf(
                        exchange
                                .request(DescribeShareGroupOffsetsRequestData.class)
                                .groups()
                                .stream()
                                .map(group -> describe(exchange, group)))
                .thenApply(groups -> new DescribeShareGroupOffsetsResponseData().setGroups(groups));
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> describe(
            Exchange exchange, DescribeShareGroupOffsetsRequestGroup requested) {
        return new ShareGroupHandlers(coordinator, image)
                .describe(exchange, requested.groupId())
                .thenCompose(group -> describe(exchange, requested, group));
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> describe(
            Exchange exchange,
            DescribeShareGroupOffsetsRequestGroup requested,
            CallResult<ShareRequest.Description> group) {
        var response = new DescribeShareGroupOffsetsResponseGroup().setGroupId(requested.groupId());
        if (group instanceof CallResult.Failure<?>(Rejection why)
                && why.reason() != ErrorCode.GROUP_ID_NOT_FOUND) {
            return completedFuture(
                    response.setErrorCode(ErrorTable.code(why.reason()))
                            .setErrorMessage(why.message()));
        }
        Stream<DescribeShareGroupOffsetsRequestTopic> topics =
                requested.topics() != null
                        ? requested.topics().stream()
                        : visibleTopics(exchange.access(), group);
        return allOf(topics.map(topic -> describe(exchange, requested.groupId(), topic)))
                .thenApply(response::setTopics);
    }

    private Stream<DescribeShareGroupOffsetsRequestTopic> visibleTopics(
            Access access, CallResult<ShareRequest.Description> group) {
        return existing(group.fold(ShareRequest.Description::topics, _ -> List.of()))
                .filter(each -> access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, each.name()))
                .map(each ->
                        new DescribeShareGroupOffsetsRequestTopic()
                                .setTopicName(each.name())
                                .setPartitions(Topic.of(each).numbers()));
    }

    private Stream<TopicImage> existing(List<Topic> topics) {
        return topics.stream().map(each -> image.get().topic(each.id())).filter(Objects::nonNull);
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseTopic> describe(
            Exchange exchange, String group, DescribeShareGroupOffsetsRequestTopic requested) {
        CallResult<TopicImage> topic = topic(exchange, Operation.DESCRIBE, requested.topicName());
        return send(
                        leaders,
                        group,
                        topic,
                        Action.DESCRIBE,
                        requested.partitions().stream().map(Item::of).toList())
                .thenApply(results -> {
                    var response =
                            new DescribeShareGroupOffsetsResponseTopic()
                                    .setTopicName(requested.topicName())
                                    .setTopicId(idOf(topic));
                    for (int i = 0; i < results.size(); i++) {
                        var partition =
                                new DescribeShareGroupOffsetsResponsePartition()
                                        .setPartitionIndex(requested.partitions().get(i))
                                        .setStartOffset(-1)
                                        .setLeaderEpoch(-1);
                        QueueCounts counts = results.get(i).counts();
                        Rejection error = results.get(i).error();
                        if (counts != null) {
                            partition
                                    .setStartOffset(counts.startOffset())
                                    .setLeaderEpoch(counts.leaderEpoch())
                                    .setLag(counts.lag());
                        } else if (error != null
                                && error.reason() != ErrorCode.GROUP_ID_NOT_FOUND
                                && !error.reason().isUnknownTopic()) {

                            partition
                                    .setErrorCode(ErrorTable.code(error.reason()))
                                    .setErrorMessage(error.message());
                        }
                        response.partitions().add(partition);
                    }
                    return response;
                });
    }

    /** A request without partitions only adds its topics to the group, which may have members. */
    private CompletableFuture<AlterShareGroupOffsetsResponseData> alter(Exchange exchange) {
        var request = exchange.request(AlterShareGroupOffsetsRequestData.class);
        var response = new AlterShareGroupOffsetsResponseData();
        Map<String, CallResult<TopicImage>> topics = new HashMap<>();
        request.topics()
                .forEach(each ->
                        topics.put(
                                each.topicName(),
                                topic(exchange, Operation.READ, each.topicName())));
        List<Topic> found =
                topics.values().stream()
                        .<Topic>flatMap(each ->
                                each.fold(topic -> Stream.of(Topic.of(topic)), _ -> Stream.empty()))
                        .toList();
        boolean resets = request.topics().stream().anyMatch(each -> !each.partitions().isEmpty());
        if (!resets && found.size() < topics.size()) {
            return completedFuture(
                    response.setErrorCode(
                            CallResult.all(topics)
                                    .fold(_ -> (short) 0, why -> ErrorTable.code(why.reason()))));
        }
        return coordinator
                .route(new ShareRequest.Register(request.groupId(), found, resets))
                .thenCompose(result -> {
                    if (result instanceof CallResult.Failure<?>(Rejection why)) {
                        return completedFuture(
                                response.setErrorCode(ErrorTable.code(why.reason()))
                                        .setErrorMessage(why.message()));
                    }
                    return allOf(
                                    request.topics().stream()
                                            .map(each -> reset(request.groupId(), topics, each)))
                            .thenApply(altered -> {
                                response.responses().addAll(altered);
                                return response;
                            });
                });
    }

    private CompletableFuture<AlterShareGroupOffsetsResponseTopic> reset(
            String group,
            Map<String, CallResult<TopicImage>> topics,
            AlterShareGroupOffsetsRequestTopic requested) {
        CallResult<TopicImage> topic = Objects.requireNonNull(topics.get(requested.topicName()));
        List<Item> items =
                requested.partitions().stream()
                        .map(each -> new Item(each.partitionIndex(), each.startOffset(), 0))
                        .toList();
        var altered =
                new AlterShareGroupOffsetsResponseTopic()
                        .setTopicName(requested.topicName())
                        .setTopicId(idOf(topic));
        return send(leaders, group, topic, Action.RESET, items)
                .thenApply(results -> {
                    for (int i = 0; i < results.size(); i++) {
                        var partition = new AlterShareGroupOffsetsResponsePartition();
                        partition.setPartitionIndex(items.get(i).partition());
                        Rejection error = results.get(i).error();
                        if (error != null) {
                            partition.setErrorCode(ErrorTable.code(error.reason()));
                            partition.setErrorMessage(error.message());
                        }
                        altered.partitions().add(partition);
                    }
                    return altered;
                });
    }

    private CompletableFuture<DeleteShareGroupOffsetsResponseData> delete(Exchange exchange) {
        var request = exchange.request(DeleteShareGroupOffsetsRequestData.class);
        var response = new DeleteShareGroupOffsetsResponseData();
        String group = request.groupId();
        return coordinator
                .route(new ShareRequest.RemoveTopics(group, Set.of()))
                .thenCompose(result -> {
                    if (result instanceof CallResult.Failure<?>(Rejection why)) {
                        return completedFuture(
                                response.setErrorCode(ErrorTable.code(why.reason()))
                                        .setErrorMessage(why.message()));
                    }
                    return allOf(
                                    request.topics().stream()
                                            .map(each -> delete(exchange, group, each.topicName())))
                            .thenApply(response::setResponses);
                });
    }

    private CompletableFuture<DeleteShareGroupOffsetsResponseTopic> delete(
            Exchange exchange, String group, String name) {
        CallResult<TopicImage> topic = topic(exchange, Operation.READ, name);
        var deleted =
                new DeleteShareGroupOffsetsResponseTopic()
                        .setTopicName(name)
                        .setTopicId(idOf(topic));
        return topic.thenRequest(found -> delete(group, found))
                .thenApply(result ->
                        result instanceof CallResult.Failure<?>(Rejection why)
                                ? deleted.setErrorCode(ErrorTable.code(why.reason()))
                                        .setErrorMessage(why.message())
                                : deleted);
    }

    /** The group keeps the topic until all progress is deleted, so a failure can be retried. */
    private CompletableFuture<CallResult<ShareRequest.Description>> delete(
            String group, TopicImage topic) {
        Rejection inUse = image.get().access().queueDeletionRejection(topic.name(), group);
        if (inUse != null) {
            return completedFuture(CallResult.failure(inUse));
        }
        List<Item> all = Topic.of(topic).numbers().stream().map(Item::of).toList();
        var forget = new ShareRequest.RemoveTopics(group, Set.of(topic.id()));
        // While partition 0 has state, a missing partition is treated as an added one and
        // recreated.
        return deleteState(group, topic, all.subList(0, 1))
                .thenCompose(first ->
                        first.thenRequest(
                                _ -> deleteState(group, topic, all.subList(1, all.size()))))
                .thenCompose(rest -> rest.thenRequest(_ -> coordinator.route(forget)));
    }

    private CompletableFuture<CallResult<TopicImage>> deleteState(
            String group, TopicImage topic, List<Item> partitions) {
        return send(leaders, group, CallResult.of(topic), Action.DELETE, partitions)
                .thenApply(results -> {
                    Rejection error = QueueResult.firstError(results);
                    return error == null
                            ? CallResult.of(topic)
                            : CallResult.failure(
                                    ErrorCode.COORDINATOR_NOT_AVAILABLE, error.message());
                });
    }

    /** Deletes a group of any type. A share group's progress is deleted first. */
    CompletableFuture<CallResult<DirectoryRequest.Deleted>> deleteGroup(String groupId) {
        var request = new DirectoryRequest.DeleteGroup(groupId);
        return coordinator
                .route(request)
                .thenCompose(first ->
                        first instanceof CallResult.Failure<?>(Rejection why)
                                        && why.reason() == ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC
                                ? deleteProgress(groupId)
                                        .thenCompose(done ->
                                                done.thenRequest(_ -> coordinator.route(request)))
                                : completedFuture(first));
    }

    private CompletableFuture<CallResult<ShareRequest.Description>> deleteProgress(String group) {
        return coordinator
                .route(new ShareRequest.RemoveTopics(group, Set.of()))
                .thenCompose(found -> {
                    List<Topic> topics =
                            found.fold(ShareRequest.Description::topics, _ -> List.of());
                    return allOf(existing(topics).map(topic -> delete(group, topic)))
                            .thenApply(results ->
                                    results.stream()
                                            .reduce(
                                                    found,
                                                    (one, other) -> one.flatMap(_ -> other)));
                });
    }
}
