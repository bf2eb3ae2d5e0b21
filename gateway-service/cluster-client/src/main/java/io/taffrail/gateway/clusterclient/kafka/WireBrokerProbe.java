package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.BrokerProbe.Storage;
import io.taffrail.gateway.clusterclient.BrokerSetting;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCompactionRequest;
import io.taffrail.protocol.wire.BrokerCompactionResponse;
import io.taffrail.protocol.wire.BrokerCounters;
import io.taffrail.protocol.wire.BrokerCountersRequest;
import io.taffrail.protocol.wire.BrokerCountersResponse;
import io.taffrail.protocol.wire.BrokerStats;
import io.taffrail.protocol.wire.BrokerStatsRequest;
import io.taffrail.protocol.wire.BrokerStatsResponse;
import io.taffrail.protocol.wire.BrokerTieringRequest;
import io.taffrail.protocol.wire.BrokerTieringResponse;
import io.taffrail.protocol.wire.ChangedTopicsRequest;
import io.taffrail.protocol.wire.ChangedTopicsResponse;
import io.taffrail.protocol.wire.DiskActivitiesRequest;
import io.taffrail.protocol.wire.DiskActivitiesResponse;
import io.taffrail.protocol.wire.ExpiredOffsetsRequest;
import io.taffrail.protocol.wire.ExpiredOffsetsResponse;
import io.taffrail.protocol.wire.GatewayNoticesRequest;
import io.taffrail.protocol.wire.GatewayNoticesResponse;
import io.taffrail.protocol.wire.HeldRecordsRequest;
import io.taffrail.protocol.wire.HeldRecordsResponse;
import io.taffrail.protocol.wire.PartitionStatus;
import io.taffrail.protocol.wire.PartitionStatusRequest;
import io.taffrail.protocol.wire.PartitionStatusResponse;
import io.taffrail.protocol.wire.QueueProblemsRequest;
import io.taffrail.protocol.wire.QueueProblemsResponse;
import io.taffrail.protocol.wire.RejectedWrites;
import io.taffrail.protocol.wire.RejectedWritesRequest;
import io.taffrail.protocol.wire.RejectedWritesResponse;
import io.taffrail.protocol.wire.StrayLogsRequest;
import io.taffrail.protocol.wire.StrayLogsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Queries a broker on a separate connection, so that a slow produce request does not delay it. */
final class WireBrokerProbe implements BrokerProbe {

    private static final int TIMEOUT_MS = 3_000;

    private static final int STRAYS_TIMEOUT_MS = 25_000;
    private static final int STORAGE_TIMEOUT_MS = 10_000;

    private final NodeRequests requests;

    WireBrokerProbe(NodeRequests requests) {
        this.requests = requests;
    }

    @Override
    public CompletableFuture<CallResult<BrokerCounters>> counters(
            int brokerId, long knownStamp, @Nullable String topic) {
        NodeAddress address = addressOf(brokerId);
        if (address == null) {
            return notRegistered(brokerId);
        }
        return requests.send(
                        address,
                        LanePurpose.STATISTICS.lane(),
                        new BrokerCountersRequest(knownStamp, topic),
                        TIMEOUT_MS,
                        BrokerCountersResponse.class)
                .handle((response, failure) ->
                        response == null
                                ? CallErrors.unreachable(failure, "broker " + brokerId)
                                : CallResult.of(response.counters()));
    }

    @Override
    public CompletableFuture<CallResult<BrokerStats>> stats(int brokerId, boolean includesLogs) {
        NodeAddress address = addressOf(brokerId);
        if (address == null) {
            return notRegistered(brokerId);
        }
        return requests.send(
                        address,
                        LanePurpose.STATISTICS.lane(),
                        new BrokerStatsRequest(includesLogs),
                        TIMEOUT_MS,
                        BrokerStatsResponse.class)
                .handle((response, failure) ->
                        response == null
                                ? CallErrors.unreachable(failure, "broker " + brokerId)
                                : CallResult.of(response.stats()));
    }

    @Override
    public CompletableFuture<CallResult<List<RejectedWrites>>> rejectedWrites(int brokerId) {
        NodeAddress address = addressOf(brokerId);
        if (address == null) {
            return notRegistered(brokerId);
        }
        return requests.send(
                        address,
                        LanePurpose.STATISTICS.lane(),
                        new RejectedWritesRequest(),
                        TIMEOUT_MS,
                        RejectedWritesResponse.class)
                .handle((response, failure) ->
                        response == null
                                ? CallErrors.unreachable(failure, "broker " + brokerId)
                                : CallResult.of(response.rejected()));
    }

    @Override
    public CompletableFuture<CallResult<BrokerCompaction>> compaction(
            int brokerId, @Nullable String topic) {
        NodeAddress address = addressOf(brokerId);
        if (address == null) {
            return notRegistered(brokerId);
        }
        return requests.send(
                        address,
                        LanePurpose.STATISTICS.lane(),
                        new BrokerCompactionRequest(topic),
                        TIMEOUT_MS,
                        BrokerCompactionResponse.class)
                .handle((response, failure) ->
                        response == null
                                ? CallErrors.unreachable(failure, "broker " + brokerId)
                                : CallResult.of(response.compaction()));
    }

    @Override
    public CompletableFuture<CallResult<BrokerTieringResponse>> tiering(int brokerId) {
        return poll(brokerId, new BrokerTieringRequest(), BrokerTieringResponse.class);
    }

    @Override
    public CompletableFuture<CallResult<DiskActivitiesResponse>> diskActivities(int brokerId) {
        return poll(brokerId, new DiskActivitiesRequest(), DiskActivitiesResponse.class);
    }

    @Override
    public CompletableFuture<CallResult<HeldRecordsResponse>> heldRecords(int brokerId) {
        return poll(brokerId, new HeldRecordsRequest(), HeldRecordsResponse.class);
    }

    @Override
    public CompletableFuture<CallResult<GatewayNoticesResponse>> notices(int gatewayId) {
        return poll(gatewayId, new GatewayNoticesRequest(), GatewayNoticesResponse.class);
    }

    @Override
    public CompletableFuture<CallResult<ExpiredOffsetsResponse>> expiredOffsets(
            int brokerId, ExpiredOffsetsRequest request) {
        return poll(brokerId, request, ExpiredOffsetsResponse.class);
    }

    @Override
    public CompletableFuture<CallResult<ChangedTopicsResponse>> changedTopics(
            int brokerId, ChangedTopicsRequest request) {
        return poll(brokerId, request, ChangedTopicsResponse.class);
    }

    @Override
    public CompletableFuture<CallResult<QueueProblemsResponse>> queueProblems(int brokerId) {
        return poll(brokerId, new QueueProblemsRequest(), QueueProblemsResponse.class);
    }

    private <T extends ApiMessage> CompletableFuture<CallResult<T>> poll(
            int brokerId, ApiMessage request, Class<T> responseType) {
        NodeAddress address = addressOf(brokerId);
        if (address == null) {
            return notRegistered(brokerId);
        }
        return requests.send(
                        address, LanePurpose.STATISTICS.lane(), request, TIMEOUT_MS, responseType)
                .handle((response, failure) ->
                        response == null
                                ? CallErrors.unreachable(failure, "broker " + brokerId)
                                : CallResult.of(response));
    }

    @Override
    public CompletableFuture<CallResult<StrayLogsResponse>> strays(
            int brokerId, StrayLogsRequest request) {
        NodeAddress address = addressOf(brokerId);
        if (address == null) {
            return notRegistered(brokerId);
        }
        boolean isPoll = request.action() == StrayLogsRequest.Action.COUNT;
        return requests.send(
                        address,
                        isPoll ? LanePurpose.STATISTICS.lane() : LanePurpose.LOG_DIRECTORIES.lane(),
                        request,
                        isPoll ? TIMEOUT_MS : STRAYS_TIMEOUT_MS,
                        StrayLogsResponse.class)
                .handle((response, failure) -> {
                    if (response == null) {
                        return CallErrors.unreachable(failure, "broker " + brokerId);
                    }
                    return CallErrors.isError(response.errorCode())
                            ? CallErrors.of(
                                    response.errorCode(),
                                    response.errorMessage(),
                                    "broker " + brokerId)
                            : CallResult.of(response);
                });
    }

    @Override
    public CompletableFuture<CallResult<PartitionStatus>> partitionStatus(
            TopicPartition partition) {
        TopicImage topic = requests.image().topic(partition.topic());
        if (topic == null || partition.partition() >= topic.partitions().size()) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                            "partition " + partition + " does not exist"));
        }
        int leader = topic.partitions().get(partition.partition()).leader();
        NodeAddress address = addressOf(leader);
        if (address == null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.LEADER_NOT_AVAILABLE,
                            partition + " currently has no leader"));
        }
        return requests.send(
                        address,
                        LanePurpose.PARTITION_STATUS.lane(),
                        new PartitionStatusRequest(partition.topic(), partition.partition()),
                        TIMEOUT_MS,
                        PartitionStatusResponse.class)
                .handle((response, failure) -> {
                    if (response == null) {
                        return CallErrors.unreachable(failure, "broker " + leader);
                    }
                    return CallErrors.isError(response.errorCode())
                            ? CallErrors.of(response.errorCode(), null, partition.toString())
                            : CallResult.of(response.status());
                });
    }

    @Override
    public CompletableFuture<CallResult<List<BrokerSetting>>> settings(int brokerId) {
        NodeAddress address = addressOf(brokerId);
        if (address == null) {
            return notRegistered(brokerId);
        }
        return requests.send(
                        address,
                        LanePurpose.STATISTICS.lane(),
                        DescribedConfigs.request(brokerId),
                        TIMEOUT_MS,
                        DescribeConfigsResponseData.class)
                .handle((response, failure) ->
                        response == null
                                ? CallErrors.unreachable(failure, "broker " + brokerId)
                                : DescribedConfigs.read(response, brokerId));
    }

    @Override
    public CompletableFuture<CallResult<Storage>> storage(int brokerId) {
        NodeAddress address = addressOf(brokerId);
        if (address == null) {
            return notRegistered(brokerId);
        }
        return requests.send(
                        address,
                        LanePurpose.LOG_DIRECTORIES.lane(),
                        new DescribeLogDirsRequestData().setTopics(null),
                        STORAGE_TIMEOUT_MS,
                        DescribeLogDirsResponseData.class)
                .handle((response, failure) -> {
                    if (response == null) {
                        return CallErrors.unreachable(failure, "broker " + brokerId);
                    }
                    return CallErrors.isError(response.errorCode())
                            ? CallErrors.of(response.errorCode(), null, "broker " + brokerId)
                            : CallResult.of(storage(response));
                });
    }

    private static Storage storage(DescribeLogDirsResponseData response) {
        long totalBytes = 0;
        long usableBytes = 0;
        Map<TopicPartition, Long> logBytes = new HashMap<>();
        for (var directory : response.results()) {
            if (!CallErrors.isError(directory.errorCode())) {
                totalBytes += Math.max(0, directory.totalBytes());
                usableBytes += Math.max(0, directory.usableBytes());
                directory
                        .topics()
                        .forEach(topic ->
                                topic.partitions()
                                        .forEach(log ->
                                                logBytes.put(
                                                        new TopicPartition(
                                                                topic.name(), log.partitionIndex()),
                                                        log.partitionSize())));
            }
        }
        return new Storage(totalBytes, usableBytes, logBytes);
    }

    private static <T> CompletableFuture<CallResult<T>> notRegistered(int brokerId) {
        return CompletableFuture.completedFuture(
                CallResult.failure(
                        ErrorCode.BROKER_NOT_AVAILABLE,
                        "broker " + brokerId + " is not registered"));
    }

    private @Nullable NodeAddress addressOf(int brokerId) {
        NodeImage node = requests.image().node(brokerId);
        Endpoint endpoint = node == null ? null : Listeners.kafkaEndpoint(node);
        return endpoint == null ? null : new NodeAddress(endpoint.host(), endpoint.port());
    }
}
