package io.taffrail.cli.connector;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.plan.ConnectorNames;
import io.taffrail.plan.ConnectorSecrets;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The connector requests that the commands send to a worker. */
public final class Connectors {

    private static final String PASSWORD = "PASSWORD";

    private final ConnectClient connect;

    public Connectors(ConnectClient connect) {
        this.connect = connect;
    }

    /** All connectors, sorted by name. */
    List<ConnectorStatus> all() throws InterruptedException {
        var found = new TreeMap<String, ConnectorStatus>();
        connect.get("/connectors?expand=status")
                .properties()
                .forEach(each ->
                        found.put(
                                each.getKey(),
                                ConnectorStatus.of(each.getKey(), each.getValue().path("status"))));
        return List.copyOf(found.values());
    }

    /**
     * @throws CommandFailure if the connector does not exist
     */
    ConnectorStatus status(String name) throws InterruptedException {
        Optional<JsonNode> status = connect.find(path(name) + "/status");
        if (status.isEmpty() && config(name) == null) {
            throw new CommandFailure(
                    "Connector "
                            + name
                            + " does not exist. List the connectors with `taffrail connector list`.");
        }
        // A new connector has no status until a worker has started it.
        return ConnectorStatus.of(name, status.orElseGet(MissingNode::getInstance));
    }

    /** The connector's settings, or null if it does not exist. */
    public @Nullable Map<String, String> config(String name) throws InterruptedException {
        Optional<JsonNode> found = connect.find(path(name) + "/config");
        if (found.isEmpty()) {
            return null;
        }
        var config = new TreeMap<String, String>();
        found.get()
                .properties()
                .forEach(each -> config.put(each.getKey(), each.getValue().asString("")));
        return config;
    }

    /** The topics that the connector has used, or none if the worker does not track them. */
    List<String> topics(String name) throws InterruptedException {
        // Such a connector may have been created through the worker's own API, and is still listed.
        if (!ConnectorNames.isUsable(name)) {
            return List.of();
        }
        List<String> topics = new ArrayList<>();
        connect.find(path(name) + "/topics")
                .ifPresent(found ->
                        found.path(name)
                                .path("topics")
                                .forEach(topic -> topics.add(topic.asString(""))));
        return topics.stream().sorted().toList();
    }

    /** The settings to mask, according to the definition of the connector's class. */
    public ConnectorSecrets secrets(Map<String, String> config) throws InterruptedException {
        Set<String> passwords = new HashSet<>();
        String type = config.get("connector.class");
        if (type == null) {
            return new ConnectorSecrets(passwords);
        }
        connect.find("/connector-plugins/" + GatewayClient.encoded(type) + "/config")
                .ifPresent(settings ->
                        settings.forEach(each -> {
                            if (each.path("type").asString("").equals(PASSWORD)) {
                                passwords.add(each.path("name").asString(""));
                            }
                        }));
        return new ConnectorSecrets(passwords);
    }

    /**
     * A worker's validation result for a configuration.
     *
     * @param errors by setting
     */
    public record Validation(Map<String, List<String>> errors, ConnectorSecrets hidden) {}

    public Validation validate(Map<String, String> config) throws InterruptedException {
        String type = config.getOrDefault("connector.class", "");
        JsonNode response =
                connect.send(
                        "PUT",
                        "/connector-plugins/" + GatewayClient.encoded(type) + "/config/validate",
                        config);
        var errors = new TreeMap<String, List<String>>();
        Set<String> passwords = new HashSet<>();
        for (JsonNode each : response.path("configs")) {
            String setting = each.path("value").path("name").asString("");
            if (each.path("definition").path("type").asString("").equals(PASSWORD)) {
                passwords.add(setting);
            }
            List<String> reasons = new ArrayList<>();
            each.path("value").path("errors").forEach(reason -> reasons.add(reason.asString("")));
            if (!reasons.isEmpty()) {
                errors.put(setting, reasons);
            }
        }
        var secrets = new ConnectorSecrets(passwords);
        errors.values()
                .forEach(reasons -> reasons.replaceAll(each -> secrets.maskText(each, config)));
        return new Validation(errors, secrets);
    }

    /** Creates the connector, or replaces the configuration of an existing one. */
    public void save(String name, Map<String, String> config) throws InterruptedException {
        connect.send("PUT", path(name) + "/config", config);
    }

    /** Creates the connector in a state other than running. */
    public void create(String name, Map<String, String> config, String state)
            throws InterruptedException {
        connect.send(
                "POST",
                "/connectors",
                Map.of("name", name, "config", config, "initial_state", state));
    }

    /**
     * @throws CommandFailure if the worker belongs to another cluster
     */
    public void requireCluster(String id) throws InterruptedException {
        String theirs = connect.get("/").path("kafka_cluster_id").asString("");
        if (!theirs.equals(id)) {
            throw new CommandFailure(
                    "The worker at %s belongs to cluster %s, but the gateway to cluster %s. Specify a worker of that cluster with --connect or TAFFRAIL_CONNECT."
                            .formatted(connect.url(), theirs, id));
        }
    }

    /** The state of each connector in lower case, sorted by name. */
    public Map<String, String> states() throws InterruptedException {
        var states = new TreeMap<String, String>();
        all().forEach(each -> states.put(each.name(), each.connector().state()));
        return states;
    }

    /**
     * @throws CommandFailure if the worker has no connector of that class
     */
    public void requireInstalled(@Nullable String type) throws InterruptedException {
        InstalledPlugins.of(connect, false).require(type);
    }

    public void delete(String name) throws InterruptedException {
        connect.send("DELETE", path(name), null);
    }

    /** The configurations are part of the plan's id, so that a replaced connector is detected. */
    Plan plan(String change, List<String> names) throws InterruptedException {
        List<@Nullable Map<String, String>> configs = new ArrayList<>();
        for (String name : names) {
            configs.add(config(name));
        }
        return new Plan(
                "change_connector",
                names.stream()
                        .map(name -> Plan.target("connector", name, "change", change))
                        .toList(),
                connect.url() + configs);
    }

    static String path(String name) {
        ConnectorNames.require(name);
        return "/connectors/" + GatewayClient.encoded(name);
    }
}
