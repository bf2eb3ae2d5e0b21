package io.taffrail.protocol.legacy;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.server.ApiHandler;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/** Adds support for removed protocol versions to the handlers that need it. */
public final class LegacyVersions {

    private LegacyVersions() {}

    /**
     * Wraps the Produce, Fetch and CreateTopics handlers so that they start at version 0, keeping
     * the order of all handlers.
     *
     * @param clock supplies timestamps for messages of magic 0, which have none
     */
    public static List<ApiHandler> wrap(Collection<? extends ApiHandler> handlers, Clock clock) {
        return handlers.stream().map(handler -> wrap(handler, clock)).toList();
    }

    private static ApiHandler wrap(ApiHandler handler, Clock clock) {
        short key = handler.range().key();
        if (key == ApiKeys.PRODUCE.id) {
            return new LegacyProduce(handler, clock);
        }
        if (key == ApiKeys.FETCH.id) {
            return new LegacyFetch(handler);
        }
        if (key == ApiKeys.CREATE_TOPICS.id) {
            return new LegacyCreateTopics(handler);
        }
        return handler;
    }
}
