package io.taffrail.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.PoolUsage;

/** The use of a node's memory pools. */
public final class MemoryMeters {

    private MemoryMeters() {}

    /** Every role calls this; the roles of one process share the series. */
    public static void register(MeterRegistry registry, NodeMemory memory) {
        for (NodeMemory.Use use : NodeMemory.Use.values()) {
            register(registry, use.label(), memory.pool(use));
        }
    }

    public static void register(MeterRegistry registry, String name, PoolUsage pool) {
        if (registry.find("taffrail.memory.pool.used").tag("pool", name).gauge() != null) {
            return;
        }
        Gauge.builder("taffrail.memory.pool.used", pool, PoolUsage::takenBytes)
                .description("Memory reserved from the pool")
                .baseUnit("bytes")
                .tag("pool", name)
                .register(registry);
        Gauge.builder("taffrail.memory.pool.max", pool, PoolUsage::bytesMax)
                .description("Size of the pool")
                .baseUnit("bytes")
                .tag("pool", name)
                .register(registry);
        Gauge.builder("taffrail.memory.pool.waiting", pool, PoolUsage::waitingCount)
                .description("Requests waiting for memory of the pool")
                .tag("pool", name)
                .register(registry);
    }
}
