package io.taffrail.gateway.app;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.taffrail.gateway.canary.Canary;
import io.taffrail.gateway.canary.CanaryObserver;
import io.taffrail.gateway.canary.CanaryRecords;
import io.taffrail.gateway.clusterclient.kafka.LinkedCluster;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.ThreadLoop;
import io.taffrail.metrics.Buckets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the canary while the gateway is connected to its cluster, if {@code taffrail.gateway.canary}
 * is set. Off by default: it creates a topic and writes to the disk of every replica once a second,
 * which is too much for an idle cluster on a laptop.
 */
final class CanaryLifecycle implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(CanaryLifecycle.class);

    /** Starts after the gateway's link, and so stops before it. */
    private static final int PHASE = 310;

    private static final int MAILBOX_LIMIT = 100;
    private static final int PERIOD_MS = 1_000;

    private final boolean isEnabled;
    private final LinkedCluster cluster;
    private final MeterRegistry meters;
    private volatile @Nullable Loop loop;

    CanaryLifecycle(GatewayProperties properties, LinkedCluster cluster, MeterRegistry meters) {
        this.isEnabled = properties.canary();
        this.cluster = cluster;
        this.meters = meters;
    }

    @Override
    public void start() {
        if (!isEnabled) {
            return;
        }
        Clock clock = Clock.system();
        var timers =
                new ThreadLoop(
                        "canary",
                        MAILBOX_LIMIT,
                        clock,
                        failure -> LOG.error("a canary round failed", failure));
        var canary =
                new Canary(
                        new CanaryRecords(
                                cluster,
                                cluster.admin(),
                                cluster.partitions(),
                                cluster.partitions(),
                                clock),
                        clock,
                        new Meters(meters));
        loop = timers;
        timers.execute(() -> runRound(timers, canary));
    }

    private static void runRound(Loop timers, Canary canary) {
        // Scheduled first, so that the next round runs even if this one fails.
        timers.schedule(PERIOD_MS, () -> runRound(timers, canary));
        canary.tick();
    }

    @Override
    public void stop() {
        Loop running = loop;
        if (running != null) {
            running.close();
            loop = null;
        }
    }

    @Override
    public boolean isRunning() {
        return loop != null;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    private static final class Meters implements CanaryObserver {

        private static final double NS_PER_S = 1e9;

        private final Timer latency;
        private final Counter lost;

        Meters(MeterRegistry registry) {
            this.latency =
                    Timer.builder("taffrail.canary")
                            .description(
                                    "Time from writing the canary record with acks=all to reading it")
                            .serviceLevelObjectives(Buckets.REQUESTS)
                            .register(registry);
            this.lost =
                    Counter.builder("taffrail.unavailability.seconds")
                            .description("Time during which no canary record was delivered")
                            .register(registry);
        }

        @Override
        public void onArrived(long tookNs) {
            latency.record(tookNs, TimeUnit.NANOSECONDS);
        }

        @Override
        public void onUnavailable(long ns) {
            lost.increment(ns / NS_PER_S);
        }
    }
}
