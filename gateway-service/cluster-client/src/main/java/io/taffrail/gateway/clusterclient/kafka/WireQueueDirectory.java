package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.clusterclient.WorkQueue.Listed;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.protocol.records.DeadLetter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;

/** Lists the share groups of all coordinators, and then the topics of each group. */
record WireQueueDirectory(NodeRequests requests, QueueWatches watches, LeaderTurns turns)
        implements WorkQueue.Directory {

    @Override
    public WorkQueue of(String topic, String group, Access user) {
        return new WireWorkQueue(requests, watches, turns, topic, group, user);
    }

    @Override
    public CompletableFuture<CallResult<List<Listed>>> list(Access user) {
        return WireQueueLeaders.retried(
                () ->
                        new WireGroupAdmin(requests)
                                .list(true)
                                .thenCompose(response ->
                                        response.thenRequest(groups -> queuesOf(groups, user))),
                response -> response.fold(_ -> false, WireQueueLeaders::isTransient));
    }

    private CompletableFuture<CallResult<List<Listed>>> queuesOf(
            List<GroupAdmin.Listed> groups, Access user) {
        Map<String, CompletableFuture<CallResult<List<Listed>>>> responses = new LinkedHashMap<>();
        for (GroupAdmin.Listed group : groups) {
            if (!DeadLetter.isRedriveGroup(group.group())
                    && user.allows(Operation.DESCRIBE, ResourceKind.GROUP, group.group())) {
                responses.put(group.group(), queuesOf(group, user));
            }
        }
        return CompletableFuture.allOf(responses.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> merged(responses));
    }

    private static CallResult<List<Listed>> merged(
            Map<String, CompletableFuture<CallResult<List<Listed>>>> responses) {
        Map<String, CallResult<List<Listed>>> results = new LinkedHashMap<>();
        responses.forEach((group, response) -> results.put(group, response.join()));
        return CallResult.all(results)
                .map(ofGroups ->
                        ofGroups.values().stream()
                                .flatMap(List::stream)
                                .sorted(
                                        Comparator.comparing(Listed::topic)
                                                .thenComparing(Listed::group))
                                .toList());
    }

    private CompletableFuture<CallResult<List<Listed>>> queuesOf(
            GroupAdmin.Listed group, Access user) {
        String id = group.group();
        var allTopics = new DescribeShareGroupOffsetsRequestGroup().setGroupId(id).setTopics(null);
        return new CoordinatorCalls(requests)
                .send(
                        id,
                        new DescribeShareGroupOffsetsRequestData().setGroups(List.of(allTopics)),
                        DescribeShareGroupOffsetsResponseData.class,
                        response -> {
                            var described = response.groups().getFirst();
                            if (CallErrors.isError(described.errorCode())) {
                                return CallErrors.of(
                                        described.errorCode(),
                                        described.errorMessage(),
                                        "group " + id);
                            }
                            boolean hasMembers = !group.state().equals("Empty");
                            return CallResult.of(
                                    described.topics().stream()
                                            .map(each ->
                                                    new Listed(each.topicName(), id, hasMembers))
                                            .filter(each ->
                                                    user.allows(
                                                            Operation.DESCRIBE,
                                                            ResourceKind.TOPIC,
                                                            each.topic()))
                                            .toList());
                        });
    }
}
