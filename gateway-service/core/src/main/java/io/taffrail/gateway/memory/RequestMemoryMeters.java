package io.taffrail.gateway.memory;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** Metrics of the memory of HTTP requests. */
public final class RequestMemoryMeters {

    private static final String BYTES = "bytes";

    private RequestMemoryMeters() {}

    public static void register(RequestMemory memory, MeterRegistry meters) {
        Gauge.builder("taffrail.http.memory.max", memory, RequestMemory::bytesMax)
                .description("Memory limit for HTTP requests and responses")
                .baseUnit(BYTES)
                .register(meters);
        Gauge.builder("taffrail.http.memory.held", memory, RequestMemory::takenBytes)
                .description("Memory used by HTTP requests and responses")
                .baseUnit(BYTES)
                .register(meters);
        Gauge.builder("taffrail.http.memory.waiting", memory, RequestMemory::waitingCount)
                .description("HTTP requests waiting for memory")
                .register(meters);
        FunctionCounter.builder(
                        "taffrail.http.memory.refused", memory, RequestMemory::rejectedCount)
                .description("HTTP requests rejected for lack of memory")
                .register(meters);
    }
}
