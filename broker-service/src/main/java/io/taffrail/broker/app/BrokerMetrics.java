package io.taffrail.broker.app;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.taffrail.broker.BrokerNode;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.metrics.Buckets;
import io.taffrail.metrics.Build;
import io.taffrail.metrics.RequestMeters;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The broker's timers and gauges. The timers are recorded on the hot path and must be cheap. Values
 * that can be computed at scrape time are in {@link BrokerScrape}.
 */
final class BrokerMetrics implements DiskObserver {

    private static final String SERVICE = "broker";

    private final MeterRegistry registry;
    private final RequestMeters requests;
    private final Timer appends;
    private final Timer syncs;

    BrokerMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.requests = new RequestMeters(registry, SERVICE);
        this.appends =
                timer("taffrail.append", "Time to validate and append produced records to a log");
        this.syncs = timer("taffrail.sync", "Time to sync a log to disk");
    }

    private Timer timer(String name, String description) {
        Duration[] buckets = Buckets.DISK;
        return Timer.builder(name)
                .description(description)
                .serviceLevelObjectives(buckets)
                .register(registry);
    }

    void observe(BrokerNode node, int nodeId) {
        Build.register(registry, SERVICE, nodeId);
        Gauge.builder("taffrail.requests.held", node, BrokerNode::heldRequestBytes)
                .description("Bytes of requests awaiting a response")
                .baseUnit("bytes")
                .register(registry);
        Gauge.builder("taffrail.metadata.applied.index", node, b -> b.image().appliedIndex())
                .description("Index of the last metadata log entry applied by this role")
                .tag("service", SERVICE)
                .register(registry);
    }

    RequestMeters requests() {
        return requests;
    }

    @Override
    public void onAppended(long tookNs) {
        appends.record(tookNs, TimeUnit.NANOSECONDS);
    }

    @Override
    public void onSynced(long tookNs) {
        syncs.record(tookNs, TimeUnit.NANOSECONDS);
    }
}
