package io.taffrail.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.taffrail.kernel.Release;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.ApiCatalog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The meters that services register once, and those that are filtered out. */
class MetersTest {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void requestsAreTimedByApiAndConnectionsCounted() {
        var meters = new RequestMeters(registry, "broker");
        Api fetch = ApiCatalog.get((short) 1);
        meters.onConnected();
        meters.onConnected();
        meters.onDisconnected();
        meters.onResponded(fetch, 2_000_000);
        meters.onResponded(fetch, 4_000_000);
        meters.onRejected();

        List<String> told = new ArrayList<>();
        meters.visit((api, count, tookMs) -> told.add(api + " " + count + " " + tookMs));
        assertThat(told).containsExactly("Fetch 2 6.0");
        assertThat(registry.get("taffrail.connections").gauge().value()).isEqualTo(1);
        assertThat(registry.get("taffrail.connections.refused").counter().count()).isEqualTo(1);
    }

    @Test
    void nonconformingFrameworkMetersAreRenamedDescribedOrOmitted() {
        registry.config().meterFilter(new FrameworkNames());
        registry.gauge("system.cpu.count", 2);
        registry.gauge("tomcat.sessions.active.max", 1);
        registry.counter("jvm.compilation.time").increment();
        registry.timer("http.server.requests");
        registry.gauge("jvm.threads.live", 3);

        assertThat(registry.getMeters())
                .extracting(meter -> meter.getId().getName())
                .containsExactlyInAnyOrder(
                        "system.cpus", "http.server.requests", "jvm.threads.live");
        assertThat(registry.get("http.server.requests").timer().getId().getDescription())
                .isNotBlank();
    }

    @Test
    void cpuTimeIsReportedInSeconds() {
        new ProcessCpu().bindTo(registry);
        assertThat(registry.get("process.cpu.seconds").functionCounter().count())
                .isBetween(0.01, 100_000.0);
    }

    @Test
    void theBuildNamesItsVersion() {
        Build.register(registry, "broker", 7);
        assertThat(Release.VERSION).matches("\\d+\\.\\d+.*");
        assertThat(
                        registry.get("taffrail.build.info")
                                .tags("service", "broker", "node", "7", "version", Release.VERSION)
                                .gauge()
                                .value())
                .isEqualTo(1);
    }
}
