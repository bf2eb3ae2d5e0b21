package io.taffrail.protocol.server;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The handlers of one listener. If several roles share the listener, the first handler for an API
 * wins.
 */
public final class ApiRouter {

    private final Map<Short, ApiHandler> handlers = new HashMap<>();

    /** Adds the handlers of APIs that have none yet. */
    public ApiRouter add(Collection<? extends ApiHandler> more) {
        for (ApiHandler handler : more) {
            handlers.putIfAbsent(handler.range().key(), handler);
        }
        return this;
    }

    @Nullable ApiHandler find(short key) {
        return handlers.get(key);
    }

    public List<ApiHandler> handlers() {
        return List.copyOf(handlers.values());
    }

    /** The APIs that this listener supports, ordered by key. */
    public List<ApiRange> ranges() {
        return handlers.values().stream()
                .map(ApiHandler::range)
                .sorted(Comparator.comparing(ApiRange::key))
                .toList();
    }
}
