package io.taffrail.gateway.clusterclient;

import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCounters;
import io.taffrail.protocol.wire.BrokerStats;
import io.taffrail.protocol.wire.BrokerTieringResponse;
import io.taffrail.protocol.wire.ChangedTopicsRequest;
import io.taffrail.protocol.wire.ChangedTopicsResponse;
import io.taffrail.protocol.wire.DiskActivitiesResponse;
import io.taffrail.protocol.wire.ExpiredOffsetsRequest;
import io.taffrail.protocol.wire.ExpiredOffsetsResponse;
import io.taffrail.protocol.wire.GatewayNoticesResponse;
import io.taffrail.protocol.wire.HeldRecordsResponse;
import io.taffrail.protocol.wire.PartitionStatus;
import io.taffrail.protocol.wire.QueueProblemsResponse;
import io.taffrail.protocol.wire.RejectedWrites;
import io.taffrail.protocol.wire.StrayLogsRequest;
import io.taffrail.protocol.wire.StrayLogsResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Queries brokers for their local state: counters, disk contents and properties files. These
 * queries do not open any log.
 */
public interface BrokerProbe {

    /**
     * @param knownStamp the stamp of the previous response, or {@link BrokerCounters#NO_STAMP};
     *     topics are omitted if nothing has changed since
     * @param topic a topic whose partitions are also reported, or null
     */
    CompletableFuture<CallResult<BrokerCounters>> counters(
            int brokerId, long knownStamp, @Nullable String topic);

    /** The writes that the broker currently rejects, and why. */
    CompletableFuture<CallResult<List<RejectedWrites>>> rejectedWrites(int brokerId);

    /**
     * The broker's compaction status.
     *
     * @param topic the topic whose logs to report; null for the logs that currently cannot be
     *     compacted
     */
    CompletableFuture<CallResult<BrokerCompaction>> compaction(
            int brokerId, @Nullable String topic);

    /** The broker's problems with object storage. */
    CompletableFuture<CallResult<BrokerTieringResponse>> tiering(int brokerId);

    /**
     * The broker's JVM and request times.
     *
     * @param includesLogs whether to add the size of each replica
     */
    CompletableFuture<CallResult<BrokerStats>> stats(int brokerId, boolean includesLogs);

    /** What has used the broker's disks. */
    CompletableFuture<CallResult<DiskActivitiesResponse>> diskActivities(int brokerId);

    /** What the groups in {@code retention.groups} hold in the partitions that the broker leads. */
    CompletableFuture<CallResult<HeldRecordsResponse>> heldRecords(int brokerId);

    /** The topics whose logs, offsets or leadership may have changed on the broker. */
    CompletableFuture<CallResult<ChangedTopicsResponse>> changedTopics(
            int brokerId, ChangedTopicsRequest request);

    /** The queues that have a problem in the partitions that the broker leads. */
    CompletableFuture<CallResult<QueueProblemsResponse>> queueProblems(int brokerId);

    /** What the broker's retention has deleted. */
    CompletableFuture<CallResult<ExpiredOffsetsResponse>> expiredOffsets(
            int brokerId, ExpiredOffsetsRequest request);

    /** Queries a gateway in the same way. */
    CompletableFuture<CallResult<GatewayNoticesResponse>> notices(int gatewayId);

    /** Counts, lists, adopts or removes stray logs. */
    CompletableFuture<CallResult<StrayLogsResponse>> strays(int brokerId, StrayLogsRequest request);

    /** The progress of the partition's replicas, as reported by its current leader. */
    CompletableFuture<CallResult<PartitionStatus>> partitionStatus(TopicPartition partition);

    /** The sizes of the broker's logs, and its free space. */
    CompletableFuture<CallResult<Storage>> storage(int brokerId);

    /**
     * What a broker stores in its online log directories.
     *
     * @param totalBytes the size of their file systems; 0 if all are offline
     * @param logBytes a replica that is not listed has no log yet
     */
    record Storage(long totalBytes, long usableBytes, Map<TopicPartition, Long> logBytes) {}

    /** All settings of the broker, with their effective values. */
    CompletableFuture<CallResult<List<BrokerSetting>>> settings(int brokerId);
}
