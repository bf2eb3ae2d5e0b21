package io.taffrail.gateway.app;

import io.taffrail.gateway.alerts.AlertPublisher;
import io.taffrail.gateway.clusterclient.kafka.LinkedCluster;
import io.taffrail.gateway.dashboard.Dashboard;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.OwnProcess;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Publishes alerts while the gateway is connected to its cluster. */
final class AlertsLifecycle implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(AlertsLifecycle.class);

    /** Starts after the gateway's link, and so stops before it. */
    private static final int PHASE = 310;

    private static final int CHECKS_PER_DELAY = 6;
    private static final int INTERVAL_MS_MIN = 1_000;
    private static final int INTERVAL_MS_MAX = 5_000;

    private final AlertProperties settings;
    private final AlertPublisher publisher;

    private volatile @Nullable ScheduledExecutorService thread;
    private String logged = "";

    AlertsLifecycle(
            AlertProperties settings,
            GatewayProperties gateway,
            LinkedCluster cluster,
            Dashboard dashboard,
            GatewayTime time) {
        this.settings = settings;
        Clock clock = time.clock();
        publisher =
                new AlertPublisher(
                        gateway.nodeId(),
                        settings.topic(),
                        settings.delay().toMillis(),
                        new AlertPublisher.Cluster(
                                cluster,
                                cluster.admin(),
                                cluster.partitions(),
                                cluster.partitions()),
                        dashboard::problems,
                        clock);
    }

    @Override
    public void start() {
        if (settings.topic().isEmpty()) {
            return;
        }
        long intervalMs =
                Math.clamp(
                        settings.delay().toMillis() / CHECKS_PER_DELAY,
                        INTERVAL_MS_MIN,
                        INTERVAL_MS_MAX);
        var started =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofVirtual().name("alerts").factory());
        var _ = started.scheduleWithFixedDelay(this::check, 0, intervalMs, TimeUnit.MILLISECONDS);
        thread = started;
    }

    private void check() {
        String failure;
        try {
            Rejection error = publisher.check();
            failure = error == null ? "" : error.message();
        } catch (RuntimeException e) {
            OwnProcess.exitIfOutOfMemory(e);
            failure = e.toString();
        }
        if (!failure.isEmpty() && !failure.equals(logged) && isRunning()) {
            LOG.warn("cannot publish alerts to {} yet: {}", settings.topic(), failure);
        }
        logged = failure;
    }

    @Override
    public void stop() {
        ScheduledExecutorService running = thread;
        thread = null;
        if (running != null) {
            running.shutdownNow();
        }
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
