package io.taffrail.gateway.dashboard.connect;

import static io.taffrail.gateway.dashboard.connect.ConnectClusters.encode;

import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.plan.ConnectorNames;
import io.taffrail.plan.ConnectorSecrets;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Validates, stores and displays the settings of connectors. No secret leaves it. */
public final class ConnectorDefinitions {

    private static final String CLASS = "connector.class";

    private final ConnectClusters clusters;

    public ConnectorDefinitions(ConnectClusters clusters) {
        this.clusters = clusters;
    }

    /**
     * @param name the connector's class
     * @param type source or sink
     */
    public record ConnectorPlugin(String name, String type) {
        /** A worker also accepts the simple class name, with or without the suffix Connector. */
        private boolean hasName(String given) {
            String simple =
                    name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
            return name.equals(given) || simple.equals(given) || simple.equals(given + "Connector");
        }
    }

    /** The connector classes that are installed on a cluster's workers. */
    public List<ConnectorPlugin> plugins(int cluster) {
        return clusters.call(clusters.address(cluster), "GET", "/connector-plugins", null)
                .valueStream()
                .map(each ->
                        new ConnectorPlugin(
                                each.path("class").asString(""), each.path("type").asString("")))
                .sorted(Comparator.comparing(ConnectorPlugin::name))
                .distinct()
                .toList();
    }

    /**
     * Creates a connector. It never replaces one.
     *
     * @throws ProblemException 400 if the settings are invalid, 409 if the connector exists
     */
    public void create(int cluster, String connector, Map<String, String> settings) {
        ConnectorNames.require(connector);
        Map<String, String> config = validated(cluster, connector, settings);
        clusters.call(
                clusters.address(cluster),
                "POST",
                "/connectors",
                Map.of("name", connector, "config", config));
    }

    /** The settings as they may be displayed. */
    public Map<String, String> masked(int cluster, String connector) {
        Map<String, String> config = stored(cluster, connector);
        config.replaceAll(secrets(cluster, config)::mask);
        return config;
    }

    /** Replaces the settings of an existing connector. A value that is still masked is kept. */
    public void replace(
            int cluster, String connector, Map<String, String> settings, PlanRequest request) {
        Map<String, String> before = stored(cluster, connector);
        ConnectorSecrets secrets = secrets(cluster, before);
        Map<String, String> after =
                validated(cluster, connector, secrets.restore(settings, before));
        request.confirm(() -> plan(connector, before, after, secrets));
        clusters.call(clusters.address(cluster), "PUT", configPath(connector), after);
    }

    private static Plan plan(
            String connector,
            Map<String, String> before,
            Map<String, String> after,
            ConnectorSecrets secrets) {
        var names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
        List<Map<String, @Nullable Object>> targets = new ArrayList<>();
        targets.add(Plan.target("connector", connector));
        for (String name : names) {
            targets.add(
                    Plan.target(
                            "name",
                            name,
                            "before",
                            shown(secrets, name, before),
                            "after",
                            shown(secrets, name, after)));
        }
        return new Plan("configure_connector", targets, before + "\n" + after)
                .withEffects(() ->
                        List.of(
                                Effect.note(
                                        names.isEmpty()
                                                ? "No setting changes."
                                                : "This changes %s, and restarts the connector's tasks."
                                                        .formatted(String.join(", ", names)))));
    }

    private static @Nullable String shown(
            ConnectorSecrets secrets, String name, Map<String, String> config) {
        return config.get(name) instanceof String value ? secrets.mask(name, value) : null;
    }

    private static String configPath(String connector) {
        return "/connectors/" + encode(connector) + "/config";
    }

    private Map<String, String> stored(int cluster, String connector) {
        var config = new TreeMap<String, String>();
        clusters.call(clusters.address(cluster), "GET", configPath(connector), null)
                .forEachEntry((name, value) -> config.put(name, value.asString("")));
        return config;
    }

    private ConnectorSecrets secrets(int cluster, Map<String, String> config) {
        String plugin = config.getOrDefault(CLASS, "");
        if (plugins(cluster).stream().noneMatch(each -> each.hasName(plugin))) {
            return new ConnectorSecrets(Set.of());
        }
        return new ConnectorSecrets(
                clusters.call(
                                clusters.address(cluster),
                                "GET",
                                "/connector-plugins/" + encode(plugin) + "/config",
                                null)
                        .valueStream()
                        .filter(each -> each.path("type").asString("").equals("PASSWORD"))
                        .map(each -> each.path("name").asString(""))
                        .collect(Collectors.toSet()));
    }

    /** Returns the settings with the connector's name. */
    private Map<String, String> validated(
            int cluster, String connector, Map<String, String> settings) {
        var config = new TreeMap<>(settings);
        String plugin = config.get(CLASS);
        if (config.put("name", connector) instanceof String named && !named.equals(connector)) {
            throw invalid(
                    "The setting name is %s, but the connector is named %s. Use the same name, or remove the setting."
                            .formatted(named, connector));
        }
        if (plugin == null || plugin.isBlank()) {
            throw invalid("%s is required. Set it to an installed connector.".formatted(CLASS));
        }
        List<ConnectorPlugin> installed = plugins(cluster);
        if (installed.stream().noneMatch(each -> each.hasName(plugin))) {
            throw invalid(
                    "The connector class %s is not installed. Use one of: %s."
                            .formatted(
                                    plugin,
                                    installed.stream()
                                            .map(ConnectorPlugin::name)
                                            .collect(Collectors.joining(", "))));
        }
        // Unlike the rejection of a connector, a validation names the setting of each error.
        JsonNode validation =
                clusters.call(
                        clusters.address(cluster),
                        "PUT",
                        "/connector-plugins/" + encode(plugin) + "/config/validate",
                        config);
        List<String> errors = new ArrayList<>();
        for (JsonNode each : validation.path("configs")) {
            JsonNode value = each.path("value");
            for (JsonNode error : value.path("errors")) {
                errors.add(
                        value.path("name").asString("")
                                + ": "
                                + secrets(cluster, config).maskText(error.asString(""), config));
            }
        }
        if (!errors.isEmpty()) {
            throw invalid(String.join("\n", errors));
        }
        return config;
    }

    private static ProblemException invalid(String detail) {
        return new ProblemException(Problem.badRequest(detail));
    }
}
