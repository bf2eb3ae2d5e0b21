package io.taffrail.protocol.access;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.server.ApiHandler;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;

/** Applies client quotas at listeners. */
public final class QuotaEnforcer {

    private QuotaEnforcer() {}

    /** Wraps each handler with quota enforcement, keeping their order. */
    public static List<ApiHandler> wrap(
            Collection<? extends ApiHandler> handlers, ClientQuotas quotas, Clock clock) {
        return handlers.stream()
                .map(handler -> (ApiHandler) new ThrottlingHandler(handler, quotas, clock))
                .toList();
    }

    /** Maps an address to the throttle time of a new connection; 0 accepts the connection. */
    public static ToLongFunction<String> ofConnections(ClientQuotas quotas, Clock clock) {
        return address -> quotas.countConnection(address, clock.stopwatchMs());
    }
}
