package io.taffrail.service;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.config.AccessConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Whom a controller or a broker in a process of its own knows at its HTTP port.
 *
 * @param image the metadata as the process knows them now; users and ACLs are in them
 * @param settings the settings in the process's properties file, in Kafka's names
 */
public record PortUsers(Supplier<MetadataImage> image, Map<String, String> settings) {

    AccessRules rules() {
        return AccessConfigs.rules(image.get(), settings);
    }
}
