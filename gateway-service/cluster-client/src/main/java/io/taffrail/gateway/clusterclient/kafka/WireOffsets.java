package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.kafka.Leaders.Leader;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.Lane;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.wire.ErrorDetail;
import io.taffrail.protocol.wire.EstimatedLookup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    /** As in Kafka, it is not limited to the high watermark. */
    private static final int DEBUGGING_REPLICA = -2;

    /** How long a failure of the store is retried, and how long an estimate waits. */
    private static final long STALL_NS = 3_000_000_000L;

    /** As long as Kafka waits for a download. */
    private static final long DOWNLOAD_NS = 30_000_000_000L;

    /** The lowest timeout with which a broker starts a download, and does not wait for it. */
    private static final int DOWNLOAD_WAIT_MS = 1;

    private final Sender sender;
    private final DownloadPauses pauses;
    private final Leaders leaders;

    @FunctionalInterface
    interface Sender {
        CompletableFuture<ListOffsetsResponseData> send(
                Duty duty, NodeAddress node, ListOffsetsRequestData request);
    }

    private enum Kind {
        EXACT,
        ESTIMATE,
        TIME_OF_OFFSET
    }

    private record Lookup(long timestampMs, Isolation isolation, Kind kind) {}

    WireOffsets(NodeClient client, Leaders leaders, Clock clock) {
        this(
                (duty, node, request) ->
                        client.during(duty)
                                .send(
                                        node,
                                        laneOf(request),
                                        request,
                                        WirePartitions.GRACE_MS,
                                        ListOffsetsResponseData.class),
                leaders,
                new DownloadPauses(client.eventLoop(), clock));
    }

    WireOffsets(Sender sender, Leaders leaders, DownloadPauses pauses) {
        this.pauses = pauses;
        this.sender = sender;
        this.leaders = leaders;
    }

    CompletableFuture<Map<TopicPartition, CallResult<Long>>> query(
            Collection<TopicPartition> partitions, long timestampMs, Isolation isolation) {
        return query(partitions, new Lookup(timestampMs, isolation, Kind.EXACT));
    }

    /** See {@link PartitionReader#estimatedOffsets}. */
    CompletableFuture<Map<TopicPartition, CallResult<Long>>> estimate(
            Collection<TopicPartition> partitions, long timestampMs) {
        return query(partitions, new Lookup(timestampMs, Isolation.UNCOMMITTED, Kind.ESTIMATE));
    }

    /** See {@link PartitionReader#estimatedTime}. */
    CompletableFuture<CallResult<Long>> estimateTime(TopicPartition partition, long offset) {
        var lookup = new Lookup(offset, Isolation.UNCOMMITTED, Kind.TIME_OF_OFFSET);
        return queryOnce(List.of(partition), lookup)
                .thenCompose(found -> awaitDownloads(found, lookup, pauses.clock().nanoTime()))
                .thenApply(found -> Objects.requireNonNull(found.get(partition)));
    }

    private CompletableFuture<Map<TopicPartition, CallResult<Long>>> query(
            Collection<TopicPartition> partitions, Lookup lookup) {
        if (lookup.timestampMs < 0) {
            return queryOnce(partitions, lookup);
        }
        // Without a record at or after the time, the result is the end. It is read first, because a
        // later end could be past a record that the lookup has not seen.
        return queryOnce(
                        partitions,
                        new Lookup(PartitionReader.LATEST, lookup.isolation, Kind.EXACT))
                .thenCompose(ends ->
                        queryOnce(partitions, lookup)
                                .thenCompose(found ->
                                        awaitDownloads(found, lookup, pauses.clock().nanoTime()))
                                .thenApply(found -> {
                                    ends.forEach((partition, end) ->
                                            found.replace(partition, CallResult.of(NONE), end));
                                    return found;
                                }));
    }

    /** Repeats the lookups that need object storage, for as long as some of them succeed. */
    private CompletableFuture<Map<TopicPartition, CallResult<Long>>> awaitDownloads(
            Map<TopicPartition, CallResult<Long>> found, Lookup lookup, long progressNs) {
        List<TopicPartition> open =
                found.entrySet().stream()
                        .filter(each -> DownloadPauses.mayHelp(each.getValue()))
                        .map(Map.Entry::getKey)
                        .filter(key ->
                                leaders.of(key)
                                        .fold(
                                                leader -> !leaders.tier(leader, key).isEmpty(),
                                                _ -> false))
                        .toList();
        var last = CompletableFuture.completedFuture(found);
        if (open.isEmpty()) {
            return last;
        }
        boolean isDownloading =
                lookup.kind == Kind.EXACT
                        && found.values().stream()
                                .anyMatch(each -> each.fold(_ -> false, Read::isDownloading));
        return pauses.pause(progressNs, progressNs + (isDownloading ? DOWNLOAD_NS : STALL_NS))
                .thenCompose(hasTime ->
                        !hasTime
                                ? last
                                : queryOnce(open, lookup)
                                        .thenCompose(more -> {
                                            found.putAll(more);
                                            boolean isStalled =
                                                    more.values().stream()
                                                            .allMatch(DownloadPauses::mayHelp);
                                            return awaitDownloads(
                                                    found,
                                                    lookup,
                                                    isStalled
                                                            ? progressNs
                                                            : pauses.clock().nanoTime());
                                        }));
    }

    private CompletableFuture<Map<TopicPartition, CallResult<Long>>> queryOnce(
            Collection<TopicPartition> partitions, Lookup lookup) {
        Map<TopicPartition, CallResult<Long>> responses = new HashMap<>();
        var byNode = leaders.byNode(partitions, responses);
        CompletableFuture<Map<TopicPartition, CallResult<Long>>> all =
                CompletableFuture.completedFuture(responses);
        for (Map.Entry<NodeAddress, Map<TopicPartition, Leader>> node : byNode.entrySet()) {
            all =
                    all.thenCombine(
                            query(node.getKey(), request(node.getValue(), lookup), node.getValue()),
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
        return sender.send(Leaders.duty(partitions.values()), node, request)
                .handle((response, failure) -> read(response, failure, partitions));
    }

    /** The ends of a log are in memory. */
    private static Lane laneOf(ListOffsetsRequestData request) {
        ListOffsetsTopic first = request.topics().getFirst();
        return first.partitions().getFirst().timestamp() < 0
                ? LanePurpose.READ.lane()
                : LanePurpose.DISK_READ.laneOf(first.name().hashCode());
    }

    private static ListOffsetsRequestData request(
            Map<TopicPartition, Leader> partitions, Lookup lookup) {
        boolean isUnreplicated = lookup.timestampMs == PartitionReader.UNREPLICATED_END;
        Map<String, ListOffsetsTopic> topics = new TreeMap<>();
        partitions.forEach((partition, leader) ->
                topics.computeIfAbsent(
                                partition.topic(), name -> new ListOffsetsTopic().setName(name))
                        .partitions()
                        .add(
                                new ListOffsetsPartition()
                                        .setPartitionIndex(partition.partition())
                                        .setCurrentLeaderEpoch(leader.leaderEpoch())
                                        .setTimestamp(
                                                isUnreplicated
                                                        ? PartitionReader.LATEST
                                                        : lookup.timestampMs)));
        var request =
                new ListOffsetsRequestData()
                        .setTimeoutMs(DOWNLOAD_WAIT_MS)
                        .setReplicaId(
                                isUnreplicated ? DEBUGGING_REPLICA : WirePartitions.NO_REPLICA)
                        .setIsolationLevel(lookup.isolation.code())
                        .setTopics(new ArrayList<>(topics.values()));
        switch (lookup.kind) {
            case EXACT -> {}
            case ESTIMATE -> EstimatedLookup.addTo(request);
            case TIME_OF_OFFSET -> EstimatedLookup.askForTime(request);
        }
        return request;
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
                                    ? CallErrors.withDetail(
                                            partition.errorCode(),
                                            ErrorDetail.of(partition),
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
