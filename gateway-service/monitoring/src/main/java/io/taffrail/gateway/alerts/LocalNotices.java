package io.taffrail.gateway.alerts;

import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.GatewayNoticesResponse;
import io.taffrail.protocol.wire.GatewayNoticesResponse.Notice;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Collects this gateway's notices, and serves them as GatewayNotices v0. Thread-safe. */
public final class LocalNotices implements ApiHandler {

    private final List<Supplier<List<Notice>>> sources = new CopyOnWriteArrayList<>();

    /** The source must not block. */
    public void add(Supplier<List<Notice>> source) {
        sources.add(source);
    }

    List<Notice> all() {
        return sources.stream().flatMap(source -> source.get().stream()).toList();
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.GATEWAY_NOTICES);
    }

    @Override
    public void handle(Exchange exchange) {
        exchange.respond(new GatewayNoticesResponse(all()));
    }
}
