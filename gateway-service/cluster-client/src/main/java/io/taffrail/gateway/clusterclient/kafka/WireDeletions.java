package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.RecordDeletion;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.kafka.Leaders.Leader;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.jspecify.annotations.Nullable;

/** Sends one DeleteRecords request to each broker that leads some of the partitions. */
final class WireDeletions implements RecordDeletion {

    private static final int TIMEOUT_MS = 15_000;

    private final NodeRequests requests;
    private final Leaders leaders;

    WireDeletions(NodeRequests requests, Leaders leaders) {
        this.requests = requests;
        this.leaders = leaders;
    }

    @Override
    public CompletableFuture<Map<TopicPartition, CallResult<Long>>> deleteBefore(
            Map<TopicPartition, Long> firstKept) {
        Map<TopicPartition, CallResult<Long>> responses = new HashMap<>();
        var byNode = leaders.byNode(firstKept.keySet(), responses);
        CompletableFuture<Map<TopicPartition, CallResult<Long>>> all =
                CompletableFuture.completedFuture(responses);
        for (Map.Entry<NodeAddress, Map<TopicPartition, Leader>> node : byNode.entrySet()) {
            all =
                    all.thenCombine(
                            send(node.getKey(), node.getValue(), firstKept),
                            (known, more) -> {
                                known.putAll(more);
                                return known;
                            });
        }
        return all;
    }

    private CompletableFuture<Map<TopicPartition, CallResult<Long>>> send(
            NodeAddress node,
            Map<TopicPartition, Leader> led,
            Map<TopicPartition, Long> firstKept) {
        Collection<TopicPartition> partitions = led.keySet();
        return requests.during(Leaders.duty(led.values()))
                .send(
                        node,
                        LanePurpose.READ.lane(),
                        request(partitions, firstKept),
                        TIMEOUT_MS + WirePartitions.GRACE_MS,
                        DeleteRecordsResponseData.class)
                .handle((response, failure) -> read(response, failure, partitions));
    }

    private static DeleteRecordsRequestData request(
            Collection<TopicPartition> partitions, Map<TopicPartition, Long> firstKept) {
        Map<String, DeleteRecordsTopic> topics = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            topics.computeIfAbsent(
                            partition.topic(), name -> new DeleteRecordsTopic().setName(name))
                    .partitions()
                    .add(
                            new DeleteRecordsPartition()
                                    .setPartitionIndex(partition.partition())
                                    .setOffset(Objects.requireNonNull(firstKept.get(partition))));
        }
        return new DeleteRecordsRequestData()
                .setTimeoutMs(TIMEOUT_MS)
                .setTopics(new ArrayList<>(topics.values()));
    }

    private static Map<TopicPartition, CallResult<Long>> read(
            @Nullable DeleteRecordsResponseData response,
            @Nullable Throwable failure,
            Collection<TopicPartition> requested) {
        Map<TopicPartition, CallResult<Long>> responses = new HashMap<>();
        if (response != null) {
            for (var topic : response.topics()) {
                for (var partition : topic.partitions()) {
                    var key = new TopicPartition(topic.name(), partition.partitionIndex());
                    responses.put(
                            key,
                            CallErrors.isError(partition.errorCode())
                                    ? CallErrors.of(
                                            partition.errorCode(),
                                            null,
                                            "deleting records of " + key)
                                    : CallResult.of(partition.lowWatermark()));
                }
            }
        }
        for (TopicPartition partition : requested) {
            responses.computeIfAbsent(partition, missing -> missingResult(missing, failure));
        }
        return responses;
    }

    private static CallResult<Long> missingResult(
            TopicPartition partition, @Nullable Throwable failure) {
        return failure != null
                ? CallErrors.unreachable(failure, "the leader of " + partition)
                : CallResult.failure(
                        ErrorCode.UNKNOWN_SERVER_ERROR,
                        "the leader of " + partition + " returned no result for it");
    }
}
