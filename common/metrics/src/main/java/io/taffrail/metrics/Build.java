package io.taffrail.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.kernel.Release;

/** Which build runs: a series that is always 1, for its labels, as is the custom. */
public final class Build {

    private Build() {}

    /**
     * @param service what this part of the process is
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
