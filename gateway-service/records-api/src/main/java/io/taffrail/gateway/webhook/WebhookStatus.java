package io.taffrail.gateway.webhook;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The delivery status of a webhook, as known to its gateway.
 *
 * @param problem why records are not being delivered, or the failure of the latest request
 */
public record WebhookStatus(State state, @Nullable String problem) {

    public enum State {
        ACTIVE,
        /** Slowed down, because the endpoint is unavailable. The name is part of the API. */
        PROBING,
        PAUSED,
        BLOCKED;

        /** The name in responses and metrics. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
