package io.taffrail.service.start;

import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;

/** Logs why a service stays unready, which a readiness probe does not show. One thread. */
final class ReadinessLog {

    private static final Logger LOG = LoggerFactory.getLogger(ReadinessLog.class);
    private static final List<String> SERVICES = List.of("controller", "broker", "gateway");
    private static final long CHECK_S = 5;

    /** Nodes that start together wait for each other, and an election takes a moment. */
    private static final long QUIET_MS = 30_000;

    private static final long REPEAT_MS = 60_000;

    private final String service;
    private @Nullable Long unreadySinceMs;
    private long warnAtMs;
    private boolean hasWarned;

    ReadinessLog(String service) {
        this.service = service;
    }

    static void watch(ConfigurableApplicationContext context, Clock clock) {
        ScheduledExecutorService timer =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofVirtual().name("readiness").factory());
        context.addApplicationListener(
                (ApplicationListener<ContextClosedEvent>) _ -> timer.shutdown());
        for (String service : SERVICES) {
            String bean = service + "HealthIndicator";
            if (context.containsBean(bean)) {
                HealthIndicator indicator = context.getBean(bean, HealthIndicator.class);
                var log = new ReadinessLog(service);
                var _ =
                        timer.scheduleWithFixedDelay(
                                () -> log.check(indicator.health(), clock.stopwatchMs()),
                                0,
                                CHECK_S,
                                TimeUnit.SECONDS);
            }
        }
    }

    void check(@Nullable Health health, long nowMs) {
        if (health == null || health.getStatus().equals(Status.UP)) {
            if (hasWarned) {
                LOG.info("the {} is ready", service);
            }
            unreadySinceMs = null;
            hasWarned = false;
        } else if (unreadySinceMs == null) {
            unreadySinceMs = nowMs;
            warnAtMs = nowMs + QUIET_MS;
        } else if (nowMs >= warnAtMs) {
            warnAtMs = nowMs + REPEAT_MS;
            hasWarned = true;
            LOG.warn(
                    "the {} has not been ready for {} s: {}",
                    service,
                    (nowMs - unreadySinceMs) / 1_000,
                    health.getDetails().getOrDefault("reason", health.getDetails()));
        }
    }
}
