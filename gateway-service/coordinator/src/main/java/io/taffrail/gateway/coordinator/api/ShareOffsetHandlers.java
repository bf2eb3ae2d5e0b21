package io.taffrail.gateway.coordinator.api;

import static io.taffrail.gateway.coordinator.api.ShareCommands.send;
import static io.taffrail.gateway.coordinator.api.ShareGroupHandlers.allOf;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.taffrail.gateway.coordinator.api.ShareGroupHandlers.Handler;
import io.taffrail.gateway.coordinator.group.DirectoryRequest;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Topic;
import io.taffrail.gateway.coordinator.group.share.ShareRequest;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.QueueLeaders;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.Ids;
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
record ShareOffsetHandlers(Shards shards, Supplier<MetadataImage> image, QueueLeaders leaders) {

    List<ApiHandler> all() {
        return List.of(
                new Handler(
                        ApiRange.of(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, 0, 1), this::describe),
                new Handler(ApiRange.of(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0, 0), this::alter),
                new Handler(ApiRange.of(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, 0, 0), this::delete));
    }

    private Answer<TopicImage> topic(Exchange exchange, Operation operation, String name) {
        if (!exchange.access().allows(operation, ResourceKind.TOPIC, name)) {
            return Answer.refused(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    operation + " on topic " + name + " is required: add an ACL");
        }
        TopicImage topic = image.get().topic(name);
        return topic == null
                ? Answer.refused(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "topic " + name + " does not exist")
                : Answer.of(topic);
    }

    private static Uuid idOf(Answer<TopicImage> topic) {
        return topic.fold(found -> Ids.wire(found.id()), _ -> Uuid.ZERO_UUID);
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
            Exchange exchange, DescribeShareGroupOffsetsRequestGroup asked) {
        var response = new DescribeShareGroupOffsetsResponseGroup().setGroupId(asked.groupId());
        return new ShareGroupHandlers(shards, image)
                .describe(exchange, asked.groupId())
                .thenCompose(answer -> {
                    if (answer instanceof Answer.Refused<?>(Rejected why)
                            && why.reason() != ErrorCode.GROUP_ID_NOT_FOUND) {
                        return completedFuture(
                                response.setErrorCode(ErrorTable.code(why.reason()))
                                        .setErrorMessage(why.message()));
                    }
                    Stream<DescribeShareGroupOffsetsRequestTopic> topics =
                            asked.topics() != null
                                    ? asked.topics().stream()
                                    : existing(
                                                    answer.fold(
                                                            ShareRequest.Description::topics,
                                                            _ -> List.of()))
                                            .filter(each ->
                                                    exchange.access()
                                                            .allows(
                                                                    Operation.DESCRIBE,
                                                                    ResourceKind.TOPIC,
                                                                    each.name()))
                                            .map(each ->
                                                    new DescribeShareGroupOffsetsRequestTopic()
                                                            .setTopicName(each.name())
                                                            .setPartitions(
                                                                    Topic.of(each).numbers()));
                    return allOf(topics.map(topic -> describe(exchange, asked.groupId(), topic)))
                            .thenApply(response::setTopics);
                });
    }

    private Stream<TopicImage> existing(List<Topic> topics) {
        return topics.stream().map(each -> image.get().topic(each.id())).filter(Objects::nonNull);
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseTopic> describe(
            Exchange exchange, String group, DescribeShareGroupOffsetsRequestTopic asked) {
        Answer<TopicImage> topic = topic(exchange, Operation.DESCRIBE, asked.topicName());
        return send(
                        leaders,
                        group,
                        topic,
                        Action.DESCRIBE,
                        asked.partitions().stream().map(Item::of).toList())
                .thenApply(results -> {
                    var response =
                            new DescribeShareGroupOffsetsResponseTopic()
                                    .setTopicName(asked.topicName())
                                    .setTopicId(idOf(topic));
                    for (int i = 0; i < results.size(); i++) {
                        var partition =
                                new DescribeShareGroupOffsetsResponsePartition()
                                        .setPartitionIndex(asked.partitions().get(i))
                                        .setStartOffset(-1)
                                        .setLeaderEpoch(-1);
                        QueueCounts counts = results.get(i).counts();
                        Rejected error = results.get(i).error();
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
        Map<String, Answer<TopicImage>> topics = new HashMap<>();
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
                            Answer.all(topics)
                                    .fold(_ -> (short) 0, why -> ErrorTable.code(why.reason()))));
        }
        return shards.ask(new ShareRequest.Register(request.groupId(), found, resets))
                .thenCompose(answer -> {
                    if (answer instanceof Answer.Refused<?>(Rejected why)) {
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
            Map<String, Answer<TopicImage>> topics,
            AlterShareGroupOffsetsRequestTopic requested) {
        Answer<TopicImage> topic = Objects.requireNonNull(topics.get(requested.topicName()));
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
                        Rejected error = results.get(i).error();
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
        return shards.ask(new ShareRequest.Forget(group, Set.of()))
                .thenCompose(answer -> {
                    if (answer instanceof Answer.Refused<?>(Rejected why)) {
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
        Answer<TopicImage> topic = topic(exchange, Operation.READ, name);
        var deleted =
                new DeleteShareGroupOffsetsResponseTopic()
                        .setTopicName(name)
                        .setTopicId(idOf(topic));
        return topic.thenRequest(found -> delete(group, found))
                .thenApply(result ->
                        result instanceof Answer.Refused<?>(Rejected why)
                                ? deleted.setErrorCode(ErrorTable.code(why.reason()))
                                        .setErrorMessage(why.message())
                                : deleted);
    }

    /** The group keeps the topic until all progress is deleted, so a failure can be retried. */
    private CompletableFuture<Answer<ShareRequest.Description>> delete(
            String group, TopicImage topic) {
        Rejected inUse = image.get().access().queueDeletionObjection(topic.name(), group);
        if (inUse != null) {
            return completedFuture(Answer.refused(inUse));
        }
        List<Item> all = Topic.of(topic).numbers().stream().map(Item::of).toList();
        var forget = new ShareRequest.Forget(group, Set.of(topic.id()));
        // While partition 0 has state, a missing partition is treated as an added one and
        // recreated.
        return deleteState(group, topic, all.subList(0, 1))
                .thenCompose(first ->
                        first.thenRequest(
                                _ -> deleteState(group, topic, all.subList(1, all.size()))))
                .thenCompose(rest -> rest.thenRequest(_ -> shards.ask(forget)));
    }

    private CompletableFuture<Answer<TopicImage>> deleteState(
            String group, TopicImage topic, List<Item> partitions) {
        return send(leaders, group, Answer.of(topic), Action.DELETE, partitions)
                .thenApply(results -> {
                    Rejected error = QueueResult.firstError(results);
                    return error == null
                            ? Answer.of(topic)
                            : Answer.refused(ErrorCode.COORDINATOR_NOT_AVAILABLE, error.message());
                });
    }

    /** Deletes a group of any type. A share group's progress is deleted first. */
    CompletableFuture<Answer<DirectoryRequest.Deleted>> deleteGroup(String groupId) {
        var request = new DirectoryRequest.DeleteGroup(groupId);
        return shards.ask(request)
                .thenCompose(first ->
                        first instanceof Answer.Refused<?>(Rejected why)
                                        && why.reason() == ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC
                                ? deleteProgress(groupId)
                                        .thenCompose(
                                                done -> done.thenRequest(_ -> shards.ask(request)))
                                : completedFuture(first));
    }

    private CompletableFuture<Answer<ShareRequest.Description>> deleteProgress(String group) {
        return shards.ask(new ShareRequest.Forget(group, Set.of()))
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
