package io.taffrail.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.kernel.Release;

/** The conventional build info metric: its value is always 1, and its labels identify the build. */
public final class Build {

    private Build() {}

    /**
     * @param service the role of this part of the process
     * @param nodeId its id in the cluster
     */
    public static void register(MeterRegistry registry, String service, int nodeId) {
        Gauge.builder("taffrail.build.info", () -> 1)
                .description("Always 1; the labels identify the build and the role")
                .tag("version", Release.VERSION)
                .tag("service", service)
                .tag("node", Integer.toString(nodeId))
                .register(registry);
    }
}
