package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.wire.GroupRebalances;
import io.taffrail.protocol.wire.GroupRebalancesRequest;
import io.taffrail.protocol.wire.GroupRebalancesResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;

/**
 * Lists groups at every gateway, and describes a group at its coordinator: first as a KIP-848
 * group, and otherwise as a classic or a streams group.
 */
final class WireGroupAdmin implements GroupAdmin {

    private final CoordinatorCalls coordinators;
    private final GroupResponseReader responses;
    private final WireGroupStatuses statuses;
    private final NodeRequests requests;

    WireGroupAdmin(NodeRequests requests) {
        this.coordinators = new CoordinatorCalls(requests);
        this.responses = new GroupResponseReader(coordinators, requests::image);
        this.statuses = new WireGroupStatuses(coordinators, responses);
        this.requests = requests;
    }

    @Override
    public CompletableFuture<CallResult<List<Listed>>> list() {
        return list(false);
    }

    /** Either the share groups or all others. */
    CompletableFuture<CallResult<List<Listed>>> list(boolean isShare) {
        return coordinators.retrying(() -> listOnce(isShare));
    }

    private CompletableFuture<CallResult<List<Listed>>> listOnce(boolean isShare) {
        if (!coordinators.areAllAssigned()) {
            // The groups of the missing coordinator would look deleted.
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.COORDINATOR_NOT_AVAILABLE,
                            "some groups have no coordinator yet: retry"));
        }
        CompletableFuture<CallResult<List<Listed>>> all =
                CompletableFuture.completedFuture(CallResult.of(List.of()));
        for (NodeImage gateway : requests.image().gateways()) {
            if (Listeners.kafkaEndpoint(gateway) != null) {
                all = all.thenCombine(list(gateway, isShare), WireGroupAdmin::both);
            }
        }
        return all;
    }

    /** Fails if either part failed, because a partial list would look complete. */
    private static CallResult<List<Listed>> both(
            CallResult<List<Listed>> one, CallResult<List<Listed>> other) {
        if (one instanceof CallResult.Success<List<Listed>> first
                && other instanceof CallResult.Success<List<Listed>> second) {
            return CallResult.of(joined(first.value(), second.value()));
        }
        return one instanceof CallResult.Failure<List<Listed>> ? one : other;
    }

    private CompletableFuture<CallResult<List<Listed>>> list(NodeImage gateway, boolean isShare) {
        return coordinators.send(
                gateway,
                new ListGroupsRequestData(),
                ListGroupsResponseData.class,
                response -> {
                    if (CallErrors.isError(response.errorCode())) {
                        return CallErrors.of(
                                response.errorCode(), null, "groups of gateway " + gateway.id());
                    }
                    return CallResult.of(
                            response.groups().stream()
                                    .filter(group -> group.groupType().equals("share") == isShare)
                                    .map(group ->
                                            new Listed(
                                                    group.groupId(),
                                                    group.groupState(),
                                                    group.groupType(),
                                                    group.protocolType()))
                                    .toList());
                });
    }

    @Override
    public CompletableFuture<CallResult<Description>> describe(String group) {
        if (!coordinators.hasOffsetsTopic()) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.GROUP_ID_NOT_FOUND, "group " + group + " does not exist"));
        }
        return coordinators
                .sendWithRetries(
                        group,
                        new ConsumerGroupDescribeRequestData().setGroupIds(List.of(group)),
                        ConsumerGroupDescribeResponseData.class,
                        response -> responses.consumerGroup(response.groups().getFirst()))
                .thenCompose(result ->
                        switch (result) {
                            case CallResult.Success<Description> _ ->
                                    CompletableFuture.completedFuture(result);
                            case CallResult.Failure<Description> rejected ->
                                    CoordinatorCalls.isTemporary(rejected)
                                            ? CompletableFuture.completedFuture(result)
                                            : describeClassic(group);
                        })
                .thenCompose(result ->
                        responses.mayBeStreamsGroup(result)
                                ? describeStreams(group)
                                        .thenApply(last ->
                                                responses.mayBeStreamsGroup(last) ? result : last)
                                : CompletableFuture.completedFuture(result));
    }

    private CompletableFuture<CallResult<Description>> describeStreams(String group) {
        return coordinators.sendWithRetries(
                group,
                new StreamsGroupDescribeRequestData().setGroupIds(List.of(group)),
                StreamsGroupDescribeResponseData.class,
                response -> responses.streamsGroup(response.groups().getFirst()));
    }

    private CompletableFuture<CallResult<Description>> describeClassic(String group) {
        return coordinators.sendWithRetries(
                group,
                new DescribeGroupsRequestData().setGroups(List.of(group)),
                DescribeGroupsResponseData.class,
                response -> responses.classicGroup(response.groups().getFirst()));
    }

    @Override
    public CompletableFuture<CallResult<Map<TopicPartition, Long>>> offsets(String group) {
        var all = new OffsetFetchRequestGroup().setGroupId(group).setTopics(null);
        return coordinators.sendWithRetries(
                group,
                new OffsetFetchRequestData().setGroups(List.of(all)),
                OffsetFetchResponseData.class,
                response -> responses.offsets(response.groups().getFirst()));
    }

    @Override
    public CompletableFuture<Map<String, CallResult<GroupStatus>>> statuses(
            Collection<String> groups) {
        return coordinators.retrying(
                () -> statuses.of(groups),
                all ->
                        coordinators.hasOffsetsTopic()
                                && all.values().stream().anyMatch(CoordinatorCalls::isTemporary));
    }

    @Override
    public CompletableFuture<List<GroupRebalances>> rebalances() {
        CompletableFuture<List<GroupRebalances>> all = CompletableFuture.completedFuture(List.of());
        for (NodeImage gateway : requests.image().gateways()) {
            if (Listeners.kafkaEndpoint(gateway) != null) {
                all = all.thenCombine(rebalances(gateway), WireGroupAdmin::joined);
            }
        }
        return all;
    }

    private CompletableFuture<List<GroupRebalances>> rebalances(NodeImage gateway) {
        return coordinators
                .send(
                        gateway,
                        new GroupRebalancesRequest(),
                        GroupRebalancesResponse.class,
                        response -> CallResult.of(response.groups()))
                .thenApply(result ->
                        result instanceof CallResult.Success<List<GroupRebalances>> given
                                ? given.value()
                                : List.of());
    }

    private static <T> List<T> joined(List<T> one, List<T> other) {
        List<T> joined = new ArrayList<>(one);
        joined.addAll(other);
        return joined;
    }

    @Override
    public CompletableFuture<CallResult<Deleted>> delete(String group) {
        return coordinators.sendWithRetries(
                group,
                new DeleteGroupsRequestData().setGroupsNames(List.of(group)),
                DeleteGroupsResponseData.class,
                response -> {
                    short code = response.results().iterator().next().errorCode();
                    return CallErrors.isError(code)
                            ? CallErrors.of(code, null, "deleting group " + group)
                            : CallResult.of(Deleted.DONE);
                });
    }

    @Override
    public CompletableFuture<CallResult<Deleted>> deleteOffsets(
            String group, Collection<TopicPartition> partitions) {
        var topics = new OffsetDeleteRequestTopicCollection();
        for (TopicPartition partition : partitions) {
            var topic = topics.find(partition.topic());
            if (topic == null) {
                topic = new OffsetDeleteRequestTopic().setName(partition.topic());
                topics.add(topic);
            }
            topic.partitions()
                    .add(
                            new OffsetDeleteRequestPartition()
                                    .setPartitionIndex(partition.partition()));
        }
        return coordinators.sendWithRetries(
                group,
                new OffsetDeleteRequestData().setGroupId(group).setTopics(topics),
                OffsetDeleteResponseData.class,
                response -> {
                    short code = firstError(response);
                    return CallErrors.isError(code)
                            ? CallErrors.of(code, null, "deleting offsets of group " + group)
                            : CallResult.of(Deleted.DONE);
                });
    }

    private static short firstError(OffsetDeleteResponseData response) {
        short first = response.errorCode();
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                first = CallErrors.isError(first) ? first : partition.errorCode();
            }
        }
        return first;
    }
}
