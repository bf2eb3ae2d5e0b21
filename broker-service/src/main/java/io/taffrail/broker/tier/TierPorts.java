package io.taffrail.broker.tier;

import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TierChange;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What tiered storage needs from its broker.
 *
 * @param loop the loop that applies the metadata
 * @param worker runs one blocking task at a time
 * @param nonces random and thread-safe
 * @param refreshMetadata completes with whether the controller has responded
 * @param controller sends changes; it completes or fails within a deadline
 * @param intervalMs {@code remote.log.manager.task.interval.ms}
 * @param uploadBytesPerSecond {@code remote.log.manager.copy.max.bytes.per.second}
 * @param downloadBytesPerSecond {@code remote.log.manager.fetch.max.bytes.per.second}
 */
public record TierPorts(
        int localId,
        UUID incarnationId,
        Clock clock,
        Loop loop,
        Executor worker,
        LongSupplier nonces,
        Function<NodeMemory.Use, SharedPool> pools,
        TierLimits limits,
        Supplier<MetadataImage> image,
        Supplier<CompletableFuture<Boolean>> refreshMetadata,
        Function<List<TierChange>, CompletableFuture<?>> controller,
        LongSupplier intervalMs,
        LongSupplier uploadBytesPerSecond,
        LongSupplier downloadBytesPerSecond) {

    /** Monotonic time, for measuring durations. */
    long stopwatchMs() {
        return clock.stopwatchMs();
    }
}
