package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Open;
import io.taffrail.gateway.clusterclient.kafka.Leaders.Leader;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequestCollection;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.jspecify.annotations.Nullable;

/**
 * Lists and aborts open transactions at partition leaders, with DescribeProducers and
 * WriteTxnMarkers.
 */
final class WireOpenTransactions {

    private static final int TIMEOUT_MS = 10_000;

    private final NodeRequests requests;
    private final Leaders leaders;

    WireOpenTransactions(NodeRequests requests) {
        this.requests = requests;
        this.leaders = new Leaders(requests::image);
    }

    /** Sends one request to each broker that leads some of the partitions. */
    CompletableFuture<Map<TopicPartition, CallResult<List<Open>>>> in(
            Collection<TopicPartition> partitions) {
        Map<TopicPartition, CallResult<List<Open>>> responses = new HashMap<>();
        var byNode = leaders.byNode(partitions, responses);
        CompletableFuture<Map<TopicPartition, CallResult<List<Open>>>> all =
                CompletableFuture.completedFuture(responses);
        for (Map.Entry<NodeAddress, Map<TopicPartition, Leader>> node : byNode.entrySet()) {
            all =
                    all.thenCombine(
                            query(node.getKey(), node.getValue().keySet()),
                            (known, more) -> {
                                known.putAll(more);
                                return known;
                            });
        }
        return all;
    }

    private CompletableFuture<Map<TopicPartition, CallResult<List<Open>>>> query(
            NodeAddress node, Collection<TopicPartition> partitions) {
        Map<String, TopicRequest> topics = new TreeMap<>();
        partitions.forEach(partition ->
                topics.computeIfAbsent(partition.topic(), name -> new TopicRequest().setName(name))
                        .partitionIndexes()
                        .add(partition.partition()));
        return requests.send(
                        node,
                        LanePurpose.READ.lane(),
                        new DescribeProducersRequestData()
                                .setTopics(new TopicRequestCollection(topics.values())),
                        TIMEOUT_MS,
                        DescribeProducersResponseData.class)
                .handle((response, failure) -> read(response, failure, partitions));
    }

    private static Map<TopicPartition, CallResult<List<Open>>> read(
            @Nullable DescribeProducersResponseData response,
            @Nullable Throwable failure,
            Collection<TopicPartition> requested) {
        Map<TopicPartition, CallResult<List<Open>>> responses = new HashMap<>();
        if (response != null) {
            response.topics()
                    .forEach(topic ->
                            topic.partitions()
                                    .forEach(each -> {
                                        var partition =
                                                new TopicPartition(
                                                        topic.name(), each.partitionIndex());
                                        responses.put(partition, open(partition, each));
                                    }));
        }
        Throwable why = failure == null ? new IllegalStateException("no response") : failure;
        for (TopicPartition partition : requested) {
            responses.computeIfAbsent(
                    partition, missing -> CallErrors.unreachable(why, "the leader of " + missing));
        }
        return responses;
    }

    private static CallResult<List<Open>> open(
            TopicPartition partition, PartitionResponse response) {
        return CallErrors.isError(response.errorCode())
                ? CallErrors.of(
                        response.errorCode(), response.errorMessage(), "producers of " + partition)
                : CallResult.of(
                        response.activeProducers().stream()
                                .filter(producer -> producer.currentTxnStartOffset() >= 0)
                                .map(producer ->
                                        new Open(
                                                producer.producerId(),
                                                producer.producerEpoch(),
                                                producer.coordinatorEpoch(),
                                                producer.currentTxnStartOffset(),
                                                producer.lastTimestamp()))
                                .toList());
    }

    CompletableFuture<CallResult<Done>> abort(TopicPartition partition, Open transaction) {
        return switch (leaders.of(partition)) {
            case CallResult.Failure<Leader>(var why) ->
                    CompletableFuture.completedFuture(CallResult.failure(why));
            case CallResult.Success<Leader>(Leader leader) ->
                    requests.during(leader.duty())
                            .send(
                                    leader.address(),
                                    LanePurpose.READ.lane(),
                                    marker(partition, transaction),
                                    TIMEOUT_MS,
                                    WriteTxnMarkersResponseData.class)
                            .handle((response, failure) ->
                                    failure == null
                                            ? written(partition, response)
                                            : CallErrors.unreachable(
                                                    failure, "the leader of " + partition));
        };
    }

    private static WriteTxnMarkersRequestData marker(TopicPartition partition, Open transaction) {
        var topic =
                new WritableTxnMarkerTopic()
                        .setName(partition.topic())
                        .setPartitionIndexes(List.of(partition.partition()));
        return new WriteTxnMarkersRequestData()
                .setMarkers(
                        List.of(
                                new WritableTxnMarker()
                                        .setProducerId(transaction.producerId())
                                        .setProducerEpoch((short) transaction.producerEpoch())
                                        .setCoordinatorEpoch(
                                                Math.max(0, transaction.coordinatorEpoch()))
                                        .setTransactionResult(false)
                                        .setTopics(List.of(topic))));
    }

    private static CallResult<Done> written(
            TopicPartition partition, WriteTxnMarkersResponseData response) {
        short code =
                response.markers()
                        .getFirst()
                        .topics()
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .errorCode();
        return CallErrors.isError(code)
                ? CallErrors.of(code, null, "ending a transaction in " + partition)
                : CallResult.of(Done.DONE);
    }
}
