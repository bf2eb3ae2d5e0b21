package io.taffrail.metrics;

import com.sun.management.OperatingSystemMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.lang.management.ManagementFactory;

/** Process CPU time, with the name and unit that all Prometheus client libraries use. */
public final class ProcessCpu implements MeterBinder {

    private static final double NS_PER_S = 1e9;

    @Override
    public void bindTo(MeterRegistry registry) {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            FunctionCounter.builder(
                            "process.cpu.seconds", system, s -> s.getProcessCpuTime() / NS_PER_S)
                    .description("CPU time used by the process")
                    .register(registry);
        }
    }
}
