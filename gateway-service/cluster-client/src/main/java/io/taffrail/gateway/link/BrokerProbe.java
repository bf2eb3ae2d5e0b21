package io.taffrail.gateway.link;

import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCounters;
import io.taffrail.protocol.wire.BrokerStats;
import io.taffrail.protocol.wire.PartitionStanding;
import io.taffrail.protocol.wire.RefusedWrites;
import io.taffrail.protocol.wire.StrayLogsRequest;
import io.taffrail.protocol.wire.StrayLogsResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Asks brokers what only they know: what they have counted, what is on their disks and in their
 * properties files. No log is opened for it.
 */
public interface BrokerProbe {

    /**
     * @param knownStamp of the answer before, or {@link BrokerCounters#NOTHING}; when nothing has
     *     changed since, topics are not told again
     * @param topic whose partitions are wanted too, or null
     */
    CompletableFuture<Answer<BrokerCounters>> counters(
            int brokerId, long knownStamp, @Nullable String topic);

    /** The writes that the broker refuses now, and why. An older broker does not answer it. */
    default CompletableFuture<Answer<List<RefusedWrites>>> refusedWrites(int brokerId) {
        return CompletableFuture.completedFuture(Answer.of(List.of()));
    }

    /**
     * How the broker compacts logs. An older broker does not answer it.
     *
     * @param topic whose logs are wanted; null for those that cannot be compacted now
     */
    default CompletableFuture<Answer<BrokerCompaction>> compaction(
            int brokerId, @Nullable String topic) {
        return CompletableFuture.completedFuture(Answer.of(BrokerCompaction.NONE));
    }

    /**
     * The broker's JVM and request times. A broker of an older release does not report them.
     *
     * @param includesLogs whether to add the size of each replica
     */
    default CompletableFuture<Answer<BrokerStats>> stats(int brokerId, boolean includesLogs) {
        return CompletableFuture.completedFuture(
                Answer.refused(
                        Rejection.INVALID_REQUEST,
                        "broker " + brokerId + " reports no statistics"));
    }

    /** Counts, lists, adopts or removes stray logs. A broker of an older release reports none. */
    default CompletableFuture<Answer<StrayLogsResponse>> strays(
            int brokerId, StrayLogsRequest request) {
        return CompletableFuture.completedFuture(Answer.of(new StrayLogsResponse()));
    }

    /** How far the partition's replicas are, by the leader that the metadata names now. */
    CompletableFuture<Answer<PartitionStanding>> standing(TopicPartition partition);

    /** The sizes of the broker's logs, and its free space. */
    CompletableFuture<Answer<Storage>> storage(int brokerId);

    /**
     * What a broker stores in its online log directories.
     *
     * @param totalBytes of their file systems; 0 if all are offline
     * @param logBytes a replica that is not listed has no log yet
     */
    record Storage(long totalBytes, long usableBytes, Map<TopicPartition, Long> logBytes) {}

    /** Every setting of that broker, as it holds there. */
    CompletableFuture<Answer<List<BrokerSetting>>> settings(int brokerId);
}
