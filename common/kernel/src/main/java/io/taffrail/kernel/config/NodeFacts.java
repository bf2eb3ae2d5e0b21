package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigType.INT;
import static io.taffrail.kernel.config.ConfigType.LIST;
import static io.taffrail.kernel.config.ConfigType.STRING;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A node's identity and addresses, under the setting names that Kafka's tools request.
 *
 * @param listeners the bound addresses, each {@code NAME://host:port}
 * @param advertised the advertised addresses, in the same form
 * @param logDirectories empty for a gateway
 */
public record NodeFacts(
        int nodeId,
        String role,
        @Nullable String rack,
        List<String> listeners,
        List<String> advertised,
        List<String> logDirectories) {

    static void addTo(ConfigCatalogue.Builder catalogue) {
        addReadOnly(catalogue, "node.id", INT, "The id of this node.");
        addReadOnly(catalogue, "broker.id", INT, "The id of this node, under its older name.");
        addReadOnly(catalogue, "broker.rack", STRING, "The rack of this node.");
        addReadOnly(catalogue, "process.roles", LIST, "The roles of this node.");
        addReadOnly(
                catalogue,
                "listeners",
                LIST,
                "The addresses on which this node listens for Kafka clients.");
        addReadOnly(
                catalogue,
                "advertised.listeners",
                LIST,
                "The addresses that this node advertises to clients.");
        addReadOnly(
                catalogue, "log.dirs", LIST, "The directories in which this node stores its logs.");
    }

    private static void addReadOnly(
            ConfigCatalogue.Builder catalogue, String name, ConfigType type, String documentation) {
        catalogue.with(
                new ConfigKey(
                        name,
                        type,
                        type == INT ? "-1" : "",
                        ConfigConstraint.any(),
                        documentation,
                        List.of(),
                        ConfigUse.REPORTED));
    }

    Map<String, String> byName() {
        var facts = new TreeMap<String, String>();
        facts.put("node.id", Integer.toString(nodeId));
        facts.put("broker.id", Integer.toString(nodeId));
        facts.put("process.roles", role);
        facts.put("listeners", String.join(",", listeners));
        facts.put("advertised.listeners", String.join(",", advertised));
        if (rack != null) {
            facts.put("broker.rack", rack);
        }
        if (!logDirectories.isEmpty()) {
            facts.put("log.dirs", String.join(",", logDirectories));
        }
        return facts;
    }
}
