package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupAdmin.Description;
import io.taffrail.gateway.clusterclient.GroupAdmin.GroupStatus;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;

/**
 * Queries each coordinator for all of its groups at once, with at most four requests regardless of
 * their number.
 */
final class WireGroupStatuses {

    private final CoordinatorCalls coordinators;
    private final GroupResponseReader responses;

    WireGroupStatuses(CoordinatorCalls coordinators, GroupResponseReader responses) {
        this.coordinators = coordinators;
        this.responses = responses;
    }

    CompletableFuture<Map<String, CallResult<GroupStatus>>> of(Collection<String> groups) {
        Map<String, CallResult<GroupStatus>> found = new HashMap<>();
        Map<NodeImage, List<String>> byGateway = new HashMap<>();
        for (String group : new LinkedHashSet<>(groups)) {
            NodeImage gateway = coordinators.of(group);
            if (gateway == null) {
                found.put(group, noCoordinator(group));
            } else {
                byGateway.computeIfAbsent(gateway, _ -> new ArrayList<>()).add(group);
            }
        }
        CompletableFuture<Map<String, CallResult<GroupStatus>>> all =
                CompletableFuture.completedFuture(found);
        for (Map.Entry<NodeImage, List<String>> one : byGateway.entrySet()) {
            all = all.thenCombine(of(one.getKey(), one.getValue()), WireGroupStatuses::joined);
        }
        return all;
    }

    private static <T> Map<String, CallResult<T>> joined(
            Map<String, CallResult<T>> one, Map<String, CallResult<T>> other) {
        one.putAll(other);
        return one;
    }

    private static <T> CallResult<T> noCoordinator(String group) {
        return CallResult.failure(
                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                "no coordinator is available for group " + group + " yet: retry");
    }

    private CompletableFuture<Map<String, CallResult<GroupStatus>>> of(
            NodeImage gateway, List<String> groups) {
        return describe(gateway, groups)
                .thenCompose(described -> withStreamsGroups(gateway, described))
                .thenCombine(
                        offsets(gateway, groups),
                        (described, committed) -> {
                            Map<String, CallResult<GroupStatus>> statuses = new HashMap<>();
                            for (String group : groups) {
                                statuses.put(
                                        group,
                                        status(
                                                described.getOrDefault(group, noCoordinator(group)),
                                                committed.getOrDefault(
                                                        group, noCoordinator(group))));
                            }
                            return statuses;
                        });
    }

    private static CallResult<GroupStatus> status(
            CallResult<Description> described, CallResult<Map<TopicPartition, Long>> committed) {
        return switch (described) {
            case CallResult.Failure<Description> rejected ->
                    CallResult.failure(rejected.rejected());
            case CallResult.Success<Description> given ->
                    committed.map(offsets -> new GroupStatus(given.value(), offsets));
        };
    }

    private CompletableFuture<Map<String, CallResult<Description>>> describe(
            NodeImage gateway, List<String> groups) {
        return coordinators
                .send(
                        gateway,
                        new ConsumerGroupDescribeRequestData().setGroupIds(groups),
                        ConsumerGroupDescribeResponseData.class,
                        response -> {
                            Map<String, CallResult<Description>> described = new HashMap<>();
                            response.groups()
                                    .forEach(group ->
                                            described.put(
                                                    group.groupId(),
                                                    responses.consumerGroup(group)));
                            return CallResult.of(described);
                        })
                .thenApply(result -> forEach(result, groups))
                .thenCompose(described -> {
                    List<String> others =
                            groups.stream()
                                    .filter(group ->
                                            described.get(group)
                                                            instanceof
                                                            CallResult.Failure<Description> rejected
                                                    && !GroupResponseReader.isCoordinatorError(
                                                            rejected.rejected()))
                                    .toList();
                    return others.isEmpty()
                            ? CompletableFuture.completedFuture(described)
                            : describeClassic(gateway, others)
                                    .thenApply(more -> joined(described, more));
                });
    }

    private CompletableFuture<Map<String, CallResult<Description>>> withStreamsGroups(
            NodeImage gateway, Map<String, CallResult<Description>> described) {
        List<String> groups =
                described.entrySet().stream()
                        .filter(each -> responses.mayBeStreamsGroup(each.getValue()))
                        .map(Map.Entry::getKey)
                        .toList();
        if (groups.isEmpty()) {
            return CompletableFuture.completedFuture(described);
        }
        return coordinators
                .send(
                        gateway,
                        new StreamsGroupDescribeRequestData().setGroupIds(groups),
                        StreamsGroupDescribeResponseData.class,
                        response -> {
                            Map<String, CallResult<Description>> more = new HashMap<>();
                            for (var group : response.groups()) {
                                more.put(group.groupId(), responses.streamsGroup(group));
                            }
                            return CallResult.of(more);
                        })
                .thenApply(result -> joined(described, forEach(result, groups)));
    }

    private CompletableFuture<Map<String, CallResult<Description>>> describeClassic(
            NodeImage gateway, List<String> groups) {
        return coordinators
                .send(
                        gateway,
                        new DescribeGroupsRequestData().setGroups(groups),
                        DescribeGroupsResponseData.class,
                        response -> {
                            Map<String, CallResult<Description>> described = new HashMap<>();
                            response.groups()
                                    .forEach(group ->
                                            described.put(
                                                    group.groupId(),
                                                    responses.classicGroup(group)));
                            return CallResult.of(described);
                        })
                .thenApply(result -> forEach(result, groups));
    }

    private CompletableFuture<Map<String, CallResult<Map<TopicPartition, Long>>>> offsets(
            NodeImage gateway, List<String> groups) {
        List<OffsetFetchRequestGroup> requested =
                groups.stream()
                        .map(group ->
                                new OffsetFetchRequestGroup().setGroupId(group).setTopics(null))
                        .toList();
        return coordinators
                .send(
                        gateway,
                        new OffsetFetchRequestData().setGroups(requested),
                        OffsetFetchResponseData.class,
                        response -> {
                            Map<String, CallResult<Map<TopicPartition, Long>>> committed =
                                    new HashMap<>();
                            response.groups()
                                    .forEach(group ->
                                            committed.put(
                                                    group.groupId(), responses.offsets(group)));
                            return CallResult.of(committed);
                        })
                .thenApply(result -> forEach(result, groups));
    }

    /** If the whole request failed, each group gets that error. */
    private static <T> Map<String, CallResult<T>> forEach(
            CallResult<Map<String, CallResult<T>>> response, List<String> groups) {
        return switch (response) {
            case CallResult.Success<Map<String, CallResult<T>>> given -> given.value();
            case CallResult.Failure<Map<String, CallResult<T>>> rejected -> {
                Rejection why = rejected.rejected();
                Map<String, CallResult<T>> all = new HashMap<>();
                groups.forEach(group -> all.put(group, CallResult.failure(why)));
                yield all;
            }
        };
    }
}
