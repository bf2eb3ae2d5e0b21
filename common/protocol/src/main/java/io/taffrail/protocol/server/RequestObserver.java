package io.taffrail.protocol.server;

import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.BrokerStats;
import java.util.List;

/** Told what happens on a listener, for metrics; called on event loops, so it must be quick. */
public interface RequestObserver {

    RequestObserver NONE =
            new RequestObserver() {
                @Override
                public void onConnected() {}

                @Override
                public void onDisconnected() {}

                @Override
                public void onAnswered(Api api, long tookNs) {}

                @Override
                public void onRefused() {}
            };

    void onConnected();

    void onDisconnected();

    /**
     * @param tookNs from the last byte of the request to its answer, waiting included
     */
    void onAnswered(Api api, long tookNs);

    /** A connection was closed for what it sent. */
    void onRefused();

    /** A client had a wrong password, or did not encrypt where it must. Any thread. */
    default void onSignInRefused() {}

    /** A client has asked for more than it may. Any thread. */
    default void onLack() {}

    /** The completed requests of each API; empty if they are not measured. Any thread. */
    default List<BrokerStats.Requests> totals() {
        return List.of();
    }
}
