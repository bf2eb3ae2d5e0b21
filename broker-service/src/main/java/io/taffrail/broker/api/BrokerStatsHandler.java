package io.taffrail.broker.api;

import com.sun.management.OperatingSystemMXBean;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.BrokerStats;
import io.taffrail.protocol.wire.BrokerStatsRequest;
import io.taffrail.protocol.wire.BrokerStatsResponse;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * Handles BrokerStats v0, a Taffrail extension: JVM statistics, request times and log sizes. Opens
 * no log.
 */
final class BrokerStatsHandler implements ApiHandler {

    private final Partitions partitions;
    private final RequestObserver requests;

    BrokerStatsHandler(Partitions partitions, RequestObserver requests) {
        this.partitions = partitions;
        this.requests = requests;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.BROKER_STATS);
    }

    @Override
    public void handle(Exchange exchange) {
        List<BrokerStats.Log> logs =
                exchange.request(BrokerStatsRequest.class).includesLogs()
                        ? partitions.all().stream()
                                .map(each ->
                                        new BrokerStats.Log(
                                                each.id().topic(),
                                                each.id().partition(),
                                                each.sizeBytes()))
                                .toList()
                        : List.of();
        exchange.respond(new BrokerStatsResponse(new BrokerStats(jvm(), requests.totals(), logs)));
    }

    private static BrokerStats.Jvm jvm() {
        Runtime runtime = Runtime.getRuntime();
        return new BrokerStats.Jvm(
                ManagementFactory.getRuntimeMXBean().getUptime(),
                runtime.totalMemory() - runtime.freeMemory(),
                runtime.maxMemory(),
                ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .mapToLong(collector -> Math.max(0, collector.getCollectionTime()))
                        .sum(),
                ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                        ? Math.floorDiv(system.getProcessCpuTime(), 1_000_000)
                        : -1,
                ManagementFactory.getThreadMXBean().getThreadCount());
    }
}
