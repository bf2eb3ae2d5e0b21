package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The external dependencies of coordinator partitions.
 *
 * @param nodeId this gateway
 * @param nodeEpoch the epoch of its registration; negative before it is registered
 * @param producerIds returns a new identity on each call
 * @param loop owns the partitions
 * @param memory for the state of all partitions
 */
public record CoordinatorPorts(
        int nodeId,
        LongSupplier nodeEpoch,
        Supplier<MetadataImage> image,
        PartitionWriter writer,
        PartitionReader reader,
        Supplier<CompletableFuture<CallResult<ProducerIdentity>>> producerIds,
        Clock clock,
        Loop loop,
        RandomGenerator random,
        SharedPool memory) {

    /** Without a memory limit. */
    public CoordinatorPorts(
            int nodeId,
            LongSupplier nodeEpoch,
            Supplier<MetadataImage> image,
            PartitionWriter writer,
            PartitionReader reader,
            Supplier<CompletableFuture<CallResult<ProducerIdentity>>> producerIds,
            Clock clock,
            Loop loop,
            RandomGenerator random) {
        this(
                nodeId,
                nodeEpoch,
                image,
                writer,
                reader,
                producerIds,
                clock,
                loop,
                random,
                SharedPool.unlimited());
    }

    /** A version 4 UUID from the injected random source. */
    UUID newId() {
        return new UUID(
                random.nextLong() & ~0xf000L | 0x4000L, random.nextLong() >>> 2 | Long.MIN_VALUE);
    }

    CoordinatorPorts with(Loop other) {
        return new CoordinatorPorts(
                nodeId,
                nodeEpoch,
                image,
                writer,
                reader,
                producerIds,
                clock,
                other,
                random,
                memory);
    }
}
