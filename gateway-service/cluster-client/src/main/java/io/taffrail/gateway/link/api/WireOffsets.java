package io.taffrail.gateway.link.api;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.link.api.Leaders.Leader;
import io.taffrail.kernel.fault.ErrorCode;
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
                                WirePartitions.READ_LANE,
                                request,
                                WirePartitions.GRACE_MS,
                                ListOffsetsResponseData.class),
                leaders);
    }

    WireOffsets(Sender sender, Leaders leaders) {
        this.sender = sender;
        this.leaders = leaders;
    }

    CompletableFuture<Map<TopicPartition, Answer<Long>>> ask(
            Collection<TopicPartition> partitions, long timestampMs, Isolation isolation) {
        if (timestampMs < 0) {
            return askOnce(partitions, timestampMs, isolation);
        }
        // Without a record at or after the time, the result is the end. It is read first, because a
        // later end could be past a record that the lookup has not seen.
        return askOnce(partitions, PartitionReader.LATEST, isolation)
                .thenCompose(ends ->
                        askOnce(partitions, timestampMs, isolation)
                                .thenApply(found -> {
                                    ends.forEach((partition, end) ->
                                            found.replace(partition, Answer.of(NONE), end));
                                    return found;
                                }));
    }

    private CompletableFuture<Map<TopicPartition, Answer<Long>>> askOnce(
            Collection<TopicPartition> partitions, long timestampMs, Isolation isolation) {
        Map<TopicPartition, Answer<Long>> answers = new HashMap<>();
        var byNode = leaders.byNode(partitions, answers);
        CompletableFuture<Map<TopicPartition, Answer<Long>>> all =
                CompletableFuture.completedFuture(answers);
        for (Map.Entry<NodeAddress, Map<TopicPartition, Leader>> node : byNode.entrySet()) {
            all =
                    all.thenCombine(
                            ask(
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

    private CompletableFuture<Map<TopicPartition, Answer<Long>>> ask(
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

    private Map<TopicPartition, Answer<Long>> read(
            @Nullable ListOffsetsResponseData response,
            @Nullable Throwable failure,
            Map<TopicPartition, Leader> asked) {
        Map<TopicPartition, Answer<Long>> answers = new HashMap<>();
        if (response != null) {
            for (var topic : response.topics()) {
                for (var partition : topic.partitions()) {
                    var key = new TopicPartition(topic.name(), partition.partitionIndex());
                    answers.put(
                            key,
                            Refusals.isError(partition.errorCode())
                                    ? Refusals.of(
                                            partition.errorCode(),
                                            null,
                                            "listing offsets of " + key)
                                    : Answer.of(partition.offset()));
                }
            }
        }
        asked.forEach((partition, leader) ->
                answers.compute(
                        partition,
                        (_, result) ->
                                result == null
                                        ? unanswered(partition, failure)
                                        : leaders.checked(leader, result)));
        return answers;
    }

    private static Answer<Long> unanswered(TopicPartition partition, @Nullable Throwable failure) {
        return failure != null
                ? Refusals.unreachable(failure, "the leader of " + partition)
                : Answer.refused(
                        ErrorCode.UNKNOWN_SERVER_ERROR,
                        "the leader of " + partition + " returned no result for it");
    }
}
