package io.taffrail.gateway.webhook;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a webhook's gateway knows about its deliveries.
 *
 * @param problem why records are not being delivered, or the latest request's failure
 */
public record WebhookStatus(State state, @Nullable String problem) {

    public enum State {
        ACTIVE,
        PROBING,
        PAUSED,
        BLOCKED;

        /** The name in responses and metrics. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
