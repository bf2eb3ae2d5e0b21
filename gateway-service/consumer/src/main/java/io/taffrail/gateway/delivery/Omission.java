package io.taffrail.gateway.delivery;

import java.util.Locale;

/** Why a webhook finishes a record without sending it. */
public enum Omission {
    FILTERED,
    NO_TARGET,
    TARGET_DISABLED;

    /** The name in responses and in the log of deliveries. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
