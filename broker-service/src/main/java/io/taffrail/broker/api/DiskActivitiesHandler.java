package io.taffrail.broker.api;

import io.taffrail.broker.logdirs.LogDirStore;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.ThreadCounts;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.DiskActivitiesResponse;
import io.taffrail.protocol.wire.DiskActivitiesResponse.Activity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Handles DiskActivities v0, a Taffrail extension for the dashboard. */
record DiskActivitiesHandler(LogDirStore store, Clock clock) implements ApiHandler {
    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.DISK_ACTIVITIES);
    }

    @Override
    public void handle(Exchange exchange) {
        Map<String, Activity> totals = new TreeMap<>();
        store.diskUses().values().stream()
                .flatMap(List::stream)
                .map(use ->
                        new Activity(
                                use.activity().label(),
                                use.steps(),
                                use.bytes(),
                                use.waitNs() / 1_000))
                .forEach(each -> totals.merge(each.name(), each, Activity::plus));
        exchange.respond(
                new DiskActivitiesResponse(
                        clock.stopwatchMs(),
                        List.copyOf(totals.values()),
                        ThreadCounts.OF_PROCESS.cores()));
    }
}
