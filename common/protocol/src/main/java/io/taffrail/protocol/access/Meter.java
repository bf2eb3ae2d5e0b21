package io.taffrail.protocol.access;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.server.ApiHandler;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;

/** Where what clients use is counted against their quotas: at listeners. */
public final class Meter {

    private Meter() {}

    /** The same handlers in the same order, each behind the quotas of its clients. */
    public static List<ApiHandler> before(
            Collection<? extends ApiHandler> handlers, ClientQuotas quotas, Clock clock) {
        return handlers.stream()
                .map(handler -> (ApiHandler) new MeteredHandler(handler, quotas, clock))
                .toList();
    }

    /** For how long new connections of an address have to wait; 0 takes this one. */
    public static ToLongFunction<String> ofConnections(ClientQuotas quotas, Clock clock) {
        return address -> quotas.countConnection(address, clock.nanoTime() / 1_000_000);
    }
}
