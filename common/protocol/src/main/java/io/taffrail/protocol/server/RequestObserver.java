package io.taffrail.protocol.server;

import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.BrokerStats;
import java.util.List;

/** Receives a listener's events, for metrics. Called on event loops, so it must be fast. */
public interface RequestObserver {

    RequestObserver NONE =
            new RequestObserver() {
                @Override
                public void onConnected() {}

                @Override
                public void onDisconnected() {}

                @Override
                public void onResponded(Api api, long tookNs) {}

                @Override
                public void onRejected() {}
            };

    void onConnected();

    void onDisconnected();

    /**
     * @param tookNs from the last byte of the request to its response, including waiting
     */
    void onResponded(Api api, long tookNs);

    /** A connection was closed because of its input or a limit. */
    void onRejected();

    /** A client failed authentication or did not use the required encryption. Any thread. */
    default void onAuthenticationFailed() {}

    /** A request was denied in whole or in part. Any thread. */
    default void onDenied() {}

    /** The completed requests of each API; empty if they are not measured. Any thread. */
    default List<BrokerStats.Requests> totals() {
        return List.of();
    }
}
