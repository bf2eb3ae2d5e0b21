package io.taffrail.simulation.cluster;

import io.taffrail.broker.tier.Bucket;
import io.taffrail.broker.tier.TierLimits;
import io.taffrail.kernel.memory.NodeMemory;
import java.util.Map;
import java.util.function.Function;

/**
 * What a simulated broker needs for tiered storage.
 *
 * @param buckets connects a process to the object store
 * @param poolBytes the sizes of the memory pools that are limited
 */
public record SimTiering(
        Function<SimProcess, Bucket> buckets,
        TierLimits limits,
        Map<NodeMemory.Use, Integer> poolBytes) {}
