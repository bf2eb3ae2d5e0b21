package io.taffrail.kernel.config;

import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;

/** How long the controller waits for a node's heartbeat before it moves the node's leaderships. */
public final class SessionTimeout {

    private SessionTimeout() {}

    /** The value that the active controller has published, or the default. */
    public static long ms(MetadataImage image) {
        String ofControllers =
                image.configs(ConfigResource.CONTROLLERS)
                        .get(BrokerConfigs.BROKER_SESSION_TIMEOUT_MS);
        return Long.parseLong(
                ofControllers != null
                        ? ofControllers.strip()
                        : BrokerConfigs.key(BrokerConfigs.BROKER_SESSION_TIMEOUT_MS)
                                .defaultValue());
    }
}
