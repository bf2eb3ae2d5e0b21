package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.kafka.Leaders.Leader;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.jspecify.annotations.Nullable;

/** Sends one ListOffsets request to each broker that leads some of the partitions. */
final class WireOffsets {

    private static final long NONE = -1;

    private final Sender sender;
    private final Leaders leaders;

    @FunctionalInterface
    interface Sender {
        CompletableFuture<ListOffsetsResponseData> send(
                NodeAddress node, ListOffsetsRequestData request);
    }

    WireOffsets(NodeClient client, Leaders leaders) {
        this(
                (node, request) ->
                        client.send(
                                node,
                                LanePurpose.READ.lane(),
                                request,
                                WirePartitions.GRACE_MS,
                                ListOffsetsResponseData.class),
                leaders);
    }

    WireOffsets(Sender sender, Leaders leaders) {
        this.sender = sender;
        this.leaders = leaders;
    }

    CompletableFuture<Map<TopicPartition, CallResult<Long>>> query(
            Collection<TopicPartition> partitions, long timestampMs, Isolation isolation) {
        if (timestampMs < 0) {
            return queryOnce(partitions, timestampMs, isolation);
        }
        // Without a record at or after the time, the result is the end. It is read first, because a
        // later end could be past a record that the lookup has not seen.
        return queryOnce(partitions, PartitionReader.LATEST, isolation)
                .thenCompose(ends ->
                        queryOnce(partitions, timestampMs, isolation)
                                .thenApply(found -> {
                                    ends.forEach((partition, end) ->
                                            found.replace(partition, CallResult.of(NONE), end));
                                    return found;
                                }));
    }

    private CompletableFuture<Map<TopicPartition, CallResult<Long>>> queryOnce(
            Collection<TopicPartition> partitions, long timestampMs, Isolation isolation) {
        Map<TopicPartition, CallResult<Long>> responses = new HashMap<>();
        var byNode = leaders.byNode(partitions, responses);
        CompletableFuture<Map<TopicPartition, CallResult<Long>>> all =
                CompletableFuture.completedFuture(responses);
        for (Map.Entry<NodeAddress, Map<TopicPartition, Leader>> node : byNode.entrySet()) {
            all =
                    all.thenCombine(
                            query(
                                    node.getKey(),
                                    request(node.getValue(), timestampMs, isolation),
                                    node.getValue()),
                            (known, more) -> {
                                known.putAll(more);
                                return known;
                            });
        }
        return all;
    }

    private CompletableFuture<Map<TopicPartition, CallResult<Long>>> query(
            NodeAddress node,
            ListOffsetsRequestData request,
            Map<TopicPartition, Leader> partitions) {
        return sender.send(node, request)
                .handle((response, failure) -> read(response, failure, partitions));
    }

    private static ListOffsetsRequestData request(
            Map<TopicPartition, Leader> partitions, long timestampMs, Isolation isolation) {
        Map<String, ListOffsetsTopic> topics = new TreeMap<>();
        partitions.forEach((partition, leader) ->
                topics.computeIfAbsent(
                                partition.topic(), name -> new ListOffsetsTopic().setName(name))
                        .partitions()
                        .add(
                                new ListOffsetsPartition()
                                        .setPartitionIndex(partition.partition())
                                        .setCurrentLeaderEpoch(leader.leaderEpoch())
                                        .setTimestamp(timestampMs)));
        return new ListOffsetsRequestData()
                .setReplicaId(WirePartitions.NO_REPLICA)
                .setIsolationLevel(isolation.code())
                .setTopics(new ArrayList<>(topics.values()));
    }

    private Map<TopicPartition, CallResult<Long>> read(
            @Nullable ListOffsetsResponseData response,
            @Nullable Throwable failure,
            Map<TopicPartition, Leader> requested) {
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
                                            "listing offsets of " + key)
                                    : CallResult.of(partition.offset()));
                }
            }
        }
        requested.forEach((partition, leader) ->
                responses.compute(
                        partition,
                        (_, result) ->
                                result == null
                                        ? missingResult(partition, failure)
                                        : leaders.checked(leader, result)));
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
