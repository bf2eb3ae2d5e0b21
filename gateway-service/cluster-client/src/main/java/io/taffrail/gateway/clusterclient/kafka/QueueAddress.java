package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.Lane;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.BatchLimit;
import io.taffrail.protocol.wire.GatewayFetch;
import io.taffrail.protocol.wire.QueueCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;

/** The part of a queue that one broker leads. */
record QueueAddress(String group, UUID topicId, int leaderId, NodeAddress leader) {

    /**
     * Groups the topic's partitions by leader.
     *
     * @param offline receives the errors of partitions that have no leader
     */
    static Map<QueueAddress, List<Integer>> all(
            NodeRequests requests, String group, TopicImage topic, Consumer<Rejection> offline) {
        var leaders = new Leaders(requests::image);
        Map<QueueAddress, List<Integer>> found = new HashMap<>();
        for (PartitionImage each : topic.partitions()) {
            switch (leaders.of(new TopicPartition(topic.name(), each.partition()))) {
                case CallResult.Success<Leaders.Leader>(var leader) -> {
                    var address =
                            new QueueAddress(
                                    group, topic.id(), leader.duty().nodeId(), leader.address());
                    found.computeIfAbsent(address, _ -> new ArrayList<>()).add(each.partition());
                }
                case CallResult.Failure<?>(Rejection why) -> offline.accept(why);
            }
        }
        return found;
    }

    /** A fetch of 0 records. */
    ShareFetchRequestData request(List<Integer> partitions, long token, long lockMs) {
        var topic = new FetchTopic().setTopicId(WireIds.wire(topicId));
        partitions.forEach(
                each -> topic.partitions().add(new FetchPartition().setPartitionIndex(each)));
        var request =
                new ShareFetchRequestData()
                        .setGroupId(group)
                        .setMemberId(QueueCommand.holder(token))
                        .setShareSessionEpoch(-1)
                        .setShareAcquireMode((byte) 1);
        request.topics().add(topic);
        return new GatewayFetch(lockMs).addTo(request);
    }

    CompletableFuture<CallResult<ShareFetchResponseData>> send(
            NodeRequests requests, Lane lane, ShareFetchRequestData request, long roomBytes) {
        BatchLimit.withRoom(roomBytes).addTo(request);
        long timeoutMs = (long) request.maxWaitMs() + WireQueueLeaders.TIMEOUT_MS;
        List<Duty> led =
                request.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(each -> Duty.leads(leaderId, topicId, each.partitionIndex()))
                        .toList();
        return requests.during(led.isEmpty() ? Duty.serves(leaderId) : Duty.any(led))
                .send(leader, lane, request, timeoutMs, ShareFetchResponseData.class)
                .handle((response, failure) -> {
                    if (response == null) {
                        return CallErrors.unreachable(failure, "the leader");
                    }
                    return CallErrors.isError(response.errorCode())
                            ? CallErrors.of(
                                    response.errorCode(), response.errorMessage(), "receiving")
                            : CallResult.of(response);
                });
    }

    static List<ShareFetchResponseData.PartitionData> partitions(ShareFetchResponseData response) {
        return response.responses().stream().flatMap(each -> each.partitions().stream()).toList();
    }
}
