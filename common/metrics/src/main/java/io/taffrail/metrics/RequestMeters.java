package io.taffrail.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.ServerConfig;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.BrokerStats;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Times the requests of a listener for Kafka clients and counts its connections. */
public final class RequestMeters implements RequestObserver {

    private final MeterRegistry registry;
    private final String service;
    private final AtomicInteger connections = new AtomicInteger();
    private final Map<Short, Timed> requests = new ConcurrentHashMap<>();
    private final Counter rejectedConnections;
    private final Counter failedAuthentications;
    private final Counter denied;

    private record Timed(Api api, Timer timer) {}

    /** Receives the totals of one API. */
    @FunctionalInterface
    public interface Visitor {

        /**
         * @param api its name in the Kafka protocol
         * @param tookMs the total time of its requests
         */
        void visit(String api, long count, double tookMs);
    }

    /**
     * @param service the service that owns the listener; a process may run several
     */
    public RequestMeters(MeterRegistry registry, String service) {
        MemoryMeters.register(registry, NodeMemory.OF_PROCESS);
        this.registry = registry;
        this.service = service;
        this.rejectedConnections =
                Counter.builder("taffrail.connections.refused")
                        .description(
                                "Kafka client connections closed for invalid input or because of the connection limit")
                        .tag("service", service)
                        .register(registry);
        this.failedAuthentications =
                Counter.builder("taffrail.sign.ins.refused")
                        .description(
                                "Kafka clients that failed authentication or did not use the required encryption")
                        .tag("service", service)
                        .register(registry);
        this.denied =
                Counter.builder("taffrail.requests.denied")
                        .description("Requests denied in whole or in part for lack of permission")
                        .tag("service", service)
                        .register(registry);
        Gauge.builder("taffrail.connections", connections, AtomicInteger::get)
                .description("Open Kafka client connections")
                .tag("service", service)
                .register(registry);
        Gauge.builder("taffrail.connections.max", ServerConfig::defaultConnectionsMax)
                .description("Maximum number of Kafka client connections")
                .tag("service", service)
                .register(registry);
    }

    @Override
    public void onConnected() {
        connections.incrementAndGet();
    }

    @Override
    public void onDisconnected() {
        connections.decrementAndGet();
    }

    @Override
    public void onResponded(Api api, long tookNs) {
        Timed timed = requests.get(api.key());
        if (timed == null) {
            timed = requests.computeIfAbsent(api.key(), key -> new Timed(api, timer(api)));
        }
        timed.timer().record(tookNs, TimeUnit.NANOSECONDS);
    }

    private Timer timer(Api api) {
        return Timer.builder("taffrail.request")
                .description("Time from a request's last byte to its response, including waiting")
                .tag("service", service)
                .tag("api", api.name())
                .serviceLevelObjectives(Buckets.REQUESTS)
                .register(registry);
    }

    @Override
    public void onRejected() {
        rejectedConnections.increment();
    }

    @Override
    public void onAuthenticationFailed() {
        failedAuthentications.increment();
    }

    @Override
    public void onDenied() {
        denied.increment();
    }

    /** Visits every API that has received a request. */
    public void visit(Visitor visitor) {
        for (Timed timed : requests.values()) {
            visitor.visit(
                    timed.api().name(),
                    timed.timer().count(),
                    timed.timer().totalTime(TimeUnit.MILLISECONDS));
        }
    }

    @Override
    public List<BrokerStats.Requests> totals() {
        return requests.values().stream()
                .map(timed ->
                        new BrokerStats.Requests(
                                timed.api().name(),
                                timed.timer().count(),
                                (long) timed.timer().totalTime(TimeUnit.MICROSECONDS),
                                (long) timed.timer().max(TimeUnit.MICROSECONDS)))
                .toList();
    }
}
