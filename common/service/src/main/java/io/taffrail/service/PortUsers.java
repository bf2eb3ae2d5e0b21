package io.taffrail.service;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.config.AccessConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The users and ACLs for the HTTP port of a controller or broker that runs in its own process.
 *
 * @param image the process's current metadata, which contains the users and ACLs
 * @param settings the settings in the process's properties file, with Kafka's names
 */
public record PortUsers(Supplier<MetadataImage> image, Map<String, String> settings) {

    AccessRules rules() {
        return AccessConfigs.rules(image.get(), settings);
    }
}
