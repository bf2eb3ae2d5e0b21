package io.taffrail.cli.connector;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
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

/** What the commands ask a worker about connectors. */
final class Connectors {

    private static final String PASSWORD = "PASSWORD";

    private final ConnectClient connect;

    Connectors(ConnectClient connect) {
        this.connect = connect;
    }

    /** By name. */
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
     * @throws CommandFailure when there is no such connector
     */
    ConnectorStatus status(String name) throws InterruptedException {
        Optional<JsonNode> status = connect.find(path(name) + "/status");
        if (status.isEmpty() && config(name) == null) {
            throw new CommandFailure(
                    "Connector "
                            + name
                            + " does not exist. List the connectors with `taffrail connector list`.");
        }
        // A new one has no status before a worker has begun with it.
        return ConnectorStatus.of(name, status.orElseGet(MissingNode::getInstance));
    }

    /** Its settings by name, or null when there is no such connector. */
    @Nullable Map<String, String> config(String name) throws InterruptedException {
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

    /** The topics that it has used; none where the worker does not keep them. */
    List<String> topics(String name) throws InterruptedException {
        List<String> topics = new ArrayList<>();
        connect.find(path(name) + "/topics")
                .ifPresent(found ->
                        found.path(name)
                                .path("topics")
                                .forEach(topic -> topics.add(topic.asString(""))));
        return topics.stream().sorted().toList();
    }

    /** What to hide of a connector's settings, by what its class declares. */
    ConnectorSecrets hidden(Map<String, String> config) throws InterruptedException {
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
     * What a worker says of settings before they are used.
     *
     * @param errors by setting, in the order in which the connector declares them
     */
    record Review(Map<String, List<String>> errors, ConnectorSecrets hidden) {}

    Review review(Map<String, String> config) throws InterruptedException {
        String type = config.getOrDefault("connector.class", "");
        JsonNode answer =
                connect.send(
                        "PUT",
                        "/connector-plugins/" + GatewayClient.encoded(type) + "/config/validate",
                        config);
        var errors = new TreeMap<String, List<String>>();
        Set<String> passwords = new HashSet<>();
        for (JsonNode each : answer.path("configs")) {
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
        return new Review(errors, secrets);
    }

    /** Creates it, or gives the one that exists these settings in place of its own. */
    void save(String name, Map<String, String> config) throws InterruptedException {
        connect.send("PUT", path(name) + "/config", config);
    }

    /** Creates it in a state other than running. */
    void create(String name, Map<String, String> config, String state) throws InterruptedException {
        connect.send(
                "POST",
                "/connectors",
                Map.of("name", name, "config", config, "initial_state", state));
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
        return "/connectors/" + GatewayClient.encoded(name);
    }
}
