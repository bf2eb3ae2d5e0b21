package io.taffrail.kernel.config;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The access rules in effect on a node, from its metadata. They remain the same object until they
 * change, so that decisions can be cached. One thread applies images; any thread can read.
 */
public final class NodeAccess implements Supplier<AccessRules> {

    private final Map<String, String> properties;
    private volatile AccessRules rules;
    private AccessImage users = AccessImage.EMPTY;
    private Map<String, String> ofControllers = Map.of();

    /**
     * @param properties the settings in the node's properties file
     */
    public NodeAccess(Map<String, String> properties) {
        this.properties = Map.copyOf(properties);
        this.rules = AccessConfigs.rules(MetadataImage.EMPTY, properties);
    }

    /** Applies a newer image. */
    public void follow(MetadataImage image) {
        Map<String, String> settings = image.configs(ConfigResource.CONTROLLERS);
        if (image.access() == users && settings.equals(ofControllers)) {
            return;
        }
        users = image.access();
        ofControllers = settings;
        rules = AccessConfigs.rules(image, properties);
    }

    @Override
    public AccessRules get() {
        return rules;
    }
}
