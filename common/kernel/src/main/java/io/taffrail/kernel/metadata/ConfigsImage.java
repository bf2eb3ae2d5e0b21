package io.taffrail.kernel.metadata;

import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import java.util.Collection;
import java.util.Map;
import org.pcollections.TreePMap;

/** The settings in a {@link MetadataImage}: the overrides of each resource. */
final class ConfigsImage {

    static final ConfigsImage EMPTY = new ConfigsImage(TreePMap.empty());

    private final TreePMap<ConfigResource, TreePMap<String, String>> configs;

    private ConfigsImage(TreePMap<ConfigResource, TreePMap<String, String>> configs) {
        this.configs = configs;
    }

    Map<String, String> of(ConfigResource resource) {
        TreePMap<String, String> found = configs.get(resource);
        return found == null ? Map.of() : found;
    }

    Collection<ConfigResource> resources() {
        return configs.keySet();
    }

    ConfigsImage evolve(ConfigChanged changed) {
        TreePMap<String, String> found = configs.get(changed.resource());
        TreePMap<String, String> before = found == null ? TreePMap.empty() : found;
        String value = changed.value();
        TreePMap<String, String> after =
                value == null ? before.minus(changed.key()) : before.plus(changed.key(), value);
        return after.isEmpty()
                ? without(changed.resource())
                : new ConfigsImage(configs.plus(changed.resource(), after));
    }

    ConfigsImage without(ConfigResource resource) {
        return new ConfigsImage(configs.minus(resource));
    }
}
