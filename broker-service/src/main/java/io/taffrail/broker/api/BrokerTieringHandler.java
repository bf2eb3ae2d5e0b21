package io.taffrail.broker.api;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.TierStatus;
import io.taffrail.broker.tier.TierCounters;
import io.taffrail.broker.tier.Tiering;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.BrokerTieringResponse;
import java.util.List;
import java.util.Objects;

/**
 * Handles BrokerTiering v0, a Taffrail extension that reports problems with object storage. Reads
 * only published state and opens no log.
 */
record BrokerTieringHandler(Partitions partitions, Tiering tiering, Clock clock)
        implements ApiHandler {
    /** Only a read can show that an object has been restored, so the problem expires. */
    private static final long UNREADABLE_NS = 300_000_000_000L;

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.BROKER_TIERING);
    }

    @Override
    public void handle(Exchange exchange) {
        List<String> problems =
                partitions.all().stream()
                        .map(Partition::tierStatus)
                        .filter(Objects::nonNull)
                        .map(TierStatus::problem)
                        .filter(Objects::nonNull)
                        .sorted()
                        .toList();
        TierCounters.Unreadable last = tiering.counters().lastUnreadable();
        exchange.respond(
                new BrokerTieringResponse(
                        tiering.failure(),
                        tiering.rival(),
                        problems.size(),
                        problems.isEmpty() ? null : problems.getFirst(),
                        last != null && clock.nanoTime() - last.atNs() < UNREADABLE_NS
                                ? last.message()
                                : null));
    }
}
