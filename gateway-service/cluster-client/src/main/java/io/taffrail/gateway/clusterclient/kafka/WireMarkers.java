package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.TransactionMarkers;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.wire.EndOffsetsRequest;
import io.taffrail.protocol.wire.EndOffsetsResponse;
import io.taffrail.protocol.wire.EndedOffsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Sends transaction markers to brokers with Kafka's WriteTxnMarkers, and to gateways with
 * Taffrail's EndOffsets.
 */
public final class WireMarkers implements TransactionMarkers {

    private static final int TIMEOUT_MS = 10_000;

    /** Kafka's transaction versions. */
    private static final byte TRANSACTION_V1 = 1;

    private static final byte TRANSACTION_V2 = 2;

    private final NodeRequests requests;

    WireMarkers(NodeRequests requests) {
        this.requests = requests;
    }

    @Override
    public CompletableFuture<CallResult<List<Map<TopicPartition, ErrorCode>>>> write(
            int nodeId, int slot, List<Marker> markers) {
        var duty =
                new Duty(
                        nodeId,
                        image ->
                                markers.stream()
                                        .flatMap(marker -> marker.partitions().stream())
                                        .anyMatch(partition -> writes(nodeId, partition, image)));
        return NodeRole.of(nodeId) == NodeRole.GATEWAY
                ? send(
                        duty,
                        slot,
                        endOffsets(markers),
                        EndOffsetsResponse.class,
                        response -> rejections(markers, response))
                : send(
                        duty,
                        slot,
                        writeMarkers(markers),
                        WriteTxnMarkersResponseData.class,
                        response -> rejections(markers, response));
    }

    private static boolean writes(int nodeId, TopicPartition partition, MetadataImage image) {
        PartitionImage now = image.partition(partition.topic(), partition.partition());
        return now != null && (now.leader() == nodeId || now.coordinator() == nodeId);
    }

    private <R extends ApiMessage, T> CompletableFuture<CallResult<T>> send(
            Duty duty, int slot, ApiMessage request, Class<R> type, Function<R, T> read) {
        int nodeId = duty.nodeId();
        NodeImage node = requests.image().node(nodeId);
        Endpoint endpoint = node == null ? null : Listeners.kafkaEndpoint(node);
        if (endpoint == null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.BROKER_NOT_AVAILABLE, "node " + nodeId + " is unavailable"));
        }
        return requests.during(duty)
                .send(
                        new NodeAddress(endpoint.host(), endpoint.port()),
                        LanePurpose.MARKERS.lane(slot),
                        request,
                        TIMEOUT_MS,
                        type)
                .handle((response, failure) ->
                        failure == null
                                ? CallResult.of(read.apply(response))
                                : CallErrors.unreachable(failure, "node " + nodeId));
    }

    private static EndOffsetsRequest endOffsets(List<Marker> markers) {
        List<EndedOffsets> ended = new ArrayList<>();
        for (Marker marker : markers) {
            for (TopicPartition coordinatorPartition : marker.partitions()) {
                ended.add(
                        new EndedOffsets(
                                coordinatorPartition.partition(),
                                marker.producer().id(),
                                marker.producer().epoch(),
                                marker.isEpochBumped(),
                                marker.isCommitted(),
                                marker.startMs()));
            }
        }
        return new EndOffsetsRequest(ended);
    }

    private static List<Map<TopicPartition, ErrorCode>> rejections(
            List<Marker> markers, EndOffsetsResponse response) {
        List<Map<TopicPartition, ErrorCode>> all = new ArrayList<>();
        int at = 0;
        for (Marker marker : markers) {
            var rejected = new HashMap<TopicPartition, ErrorCode>();
            for (TopicPartition coordinatorPartition : marker.partitions()) {
                addError(rejected, coordinatorPartition, response.errorCodes().get(at++));
            }
            all.add(rejected);
        }
        return all;
    }

    private static WriteTxnMarkersRequestData writeMarkers(List<Marker> markers) {
        return new WriteTxnMarkersRequestData()
                .setMarkers(markers.stream().map(WireMarkers::writable).toList());
    }

    private static WritableTxnMarker writable(Marker marker) {
        Map<String, WritableTxnMarkerTopic> topics = new TreeMap<>();
        for (TopicPartition partition : marker.partitions()) {
            topics.computeIfAbsent(
                            partition.topic(), name -> new WritableTxnMarkerTopic().setName(name))
                    .partitionIndexes()
                    .add(partition.partition());
        }
        return new WritableTxnMarker()
                .setProducerId(marker.producer().id())
                .setProducerEpoch(marker.producer().epoch())
                .setTransactionResult(marker.isCommitted())
                .setCoordinatorEpoch(marker.coordinatorEpoch())
                .setTransactionVersion(marker.isEpochBumped() ? TRANSACTION_V2 : TRANSACTION_V1)
                .setTopics(new ArrayList<>(topics.values()));
    }

    /** A producer has one marker at a time, so the producer id matches a result to its marker. */
    private static List<Map<TopicPartition, ErrorCode>> rejections(
            List<Marker> markers, WriteTxnMarkersResponseData response) {
        Map<Long, Map<TopicPartition, ErrorCode>> byProducer = new HashMap<>();
        for (var marker : response.markers()) {
            var rejected = byProducer.computeIfAbsent(marker.producerId(), _ -> new HashMap<>());
            for (var topic : marker.topics()) {
                for (var partition : topic.partitions()) {
                    addError(
                            rejected,
                            new TopicPartition(topic.name(), partition.partitionIndex()),
                            partition.errorCode());
                }
            }
        }
        return markers.stream()
                .map(marker -> byProducer.getOrDefault(marker.producer().id(), Map.of()))
                .toList();
    }

    private static void addError(
            Map<TopicPartition, ErrorCode> rejected, TopicPartition partition, short code) {
        ErrorCode reason = ErrorTable.rejection(code);
        if (reason != null) {
            rejected.put(partition, reason);
        }
    }
}
