package io.taffrail.broker.partition;

import io.taffrail.broker.expiry.ExpiryLedger;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.tier.Tiering;
import io.taffrail.kernel.runtime.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The dependencies shared by all partitions of a broker.
 *
 * @param peers reads from other replicas
 * @param contacts the last contacts with controllers and followers
 * @param isActive whether the controller allows a broker to serve
 * @param nodeEpoch the epoch of this broker's registration
 * @param refreshMetadata refreshes the metadata from the controller; completes when it has been
 *     passed to every partition, or with false if there is no response
 * @param replicaLagMaxMs {@code replica.lag.time.max.ms}
 * @param traffic counts inbound and outbound traffic
 * @param disk receives append latencies
 * @param schemas the schema validation that topics require
 */
public record PartitionPorts(
        int localId,
        Clock clock,
        LogStore store,
        IsrProposals proposals,
        ReplicaReports reports,
        FollowedPartitions fetchers,
        PeerRecords peers,
        PauseDetector pauseDetector,
        LastContacts contacts,
        IntPredicate isActive,
        LongSupplier nodeEpoch,
        Supplier<CompletableFuture<Boolean>> refreshMetadata,
        LongSupplier replicaLagMaxMs,
        Traffic traffic,
        ExpiryLedger expired,
        DiskObserver disk,
        TopicSchemas schemas,
        Tiering tiering) {

    /** Monotonic time, for measuring durations. */
    long stopwatchMs() {
        return clock.stopwatchMs();
    }
}
