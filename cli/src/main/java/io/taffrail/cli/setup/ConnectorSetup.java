package io.taffrail.cli.setup;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.connector.Connectors;
import io.taffrail.cli.setup.Change.Difference;
import io.taffrail.plan.ConnectorSecrets;
import io.taffrail.plan.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Connectors. The default worker is contacted only for a file that has some. */
final class ConnectorSetup implements Kind {

    private static final String NO_WORKER =
            "Connectors are not %s, because no worker is specified. To include them, add --connect URL.";
    private static final Effect DELETION =
            new Effect(
                    "Its offsets are kept, but retention stops waiting for a sink's records.",
                    true);

    @Override
    public void plan(Planning planning) throws InterruptedException {
        if (planning.entries(Section.CONNECTORS).isEmpty() && !planning.connect().isSpecified()) {
            planning.note(NO_WORKER.formatted("pruned"));
            return;
        }
        var connectors = new Connectors(planning.connect());
        Set<String> existing;
        try {
            requireSameCluster(planning.api(), connectors);
            existing = new TreeSet<>(connectors.states().keySet());
        } catch (CommandFailure e) {
            throw new Rejection(String.valueOf(e.getMessage()));
        }
        planning.forEach(Section.CONNECTORS, entry -> plan(planning, connectors, entry));
        for (String name : existing) {
            if (planning.pruned().match(name) && !planning.names(Section.CONNECTORS, name)) {
                planning.add(
                        0,
                        Change.deletion(Section.CONNECTORS, name, List.of(DELETION)),
                        String.valueOf(connectors.config(name)),
                        () -> connectors.delete(name));
            }
        }
    }

    /** A variable or the default can name the worker of a cluster other than the gateway's. */
    private static void requireSameCluster(Api api, Connectors connectors)
            throws InterruptedException {
        connectors.requireCluster(api.get("/v3/clusters").at("/data/0/cluster_id").asString(""));
    }

    private static void plan(Planning planning, Connectors connectors, Entry entry)
            throws InterruptedException {
        String name = entry.text("name");
        Map<String, String> stored = connectors.config(name);
        Map<String, String> before = Objects.requireNonNullElse(stored, Map.of());
        Map<String, String> after =
                new TreeMap<>(planning.pruned().match(name) ? Map.of() : before);
        entry.settings("config")
                .forEach((setting, value) -> after.compute(setting, (_, _) -> value));
        if (after.put("name", name) instanceof String other && !other.equals(name)) {
            throw new Rejection(
                    "The config of connector %s has the name %s. Remove that setting."
                            .formatted(name, other));
        }
        if (after.equals(before)) {
            planning.addUnchanged(1);
            return;
        }
        Connectors.Validation validation;
        try {
            connectors.requireInstalled(after.get("connector.class"));
            validation = connectors.validate(after);
        } catch (CommandFailure e) {
            throw masked(e, new ConnectorSecrets(Set.of()), after);
        }
        validation
                .errors()
                .forEach((setting, reasons) ->
                        planning.problem(
                                entry.lineOf(setting), setting + ": " + String.join(" ", reasons)));
        var settings = new TreeSet<>(before.keySet());
        settings.addAll(after.keySet());
        List<Difference> differences =
                settings.stream()
                        .filter(each ->
                                !each.equals("name")
                                        && !Objects.equals(before.get(each), after.get(each)))
                        .map(each ->
                                new Difference(
                                        each,
                                        shown(validation.hidden(), each, before),
                                        shown(validation.hidden(), each, after)))
                        .toList();
        planning.add(
                entry.line(),
                Change.of(stored == null, Section.CONNECTORS, name, differences, List.of()),
                before + "\n" + after,
                () -> {
                    try {
                        if (stored == null && entry.has("initial_state")) {
                            connectors.create(name, after, entry.text("initial_state"));
                        } else {
                            connectors.save(name, after);
                        }
                    } catch (CommandFailure e) {
                        throw masked(e, validation.hidden(), after);
                    }
                });
    }

    private static Rejection masked(
            CommandFailure failure, ConnectorSecrets secrets, Map<String, String> config) {
        return new Rejection(secrets.maskText(String.valueOf(failure.getMessage()), config));
    }

    private static @Nullable String shown(
            ConnectorSecrets secrets, String setting, Map<String, String> config) {
        return config.get(setting) instanceof String value ? secrets.mask(setting, value) : null;
    }

    @Override
    public List<Map<String, @Nullable Object>> export(Exporting exporting)
            throws InterruptedException {
        if (!exporting.connect().isSpecified()) {
            exporting.notes().accept(NO_WORKER.formatted("exported"));
            return List.of();
        }
        var connectors = new Connectors(exporting.connect());
        requireSameCluster(exporting.api(), connectors);
        List<Map<String, @Nullable Object>> entries = new ArrayList<>();
        for (Map.Entry<String, String> connector : connectors.states().entrySet()) {
            String name = connector.getKey();
            if (exporting.selected().match(name)
                    && connectors.config(name) instanceof Map<String, String> stored) {
                ConnectorSecrets secrets = connectors.secrets(stored);
                Map<String, Object> config = new TreeMap<>();
                stored.forEach((setting, value) ->
                        config.put(
                                setting,
                                secrets.mask(setting, value).equals(value)
                                        ? value
                                        : new Exporting.Secret(
                                                "connector " + name + " " + setting)));
                config.remove("name");
                Map<String, @Nullable Object> entry = Output.object("name", name, "config", config);
                String state = connector.getValue().toUpperCase(Locale.ROOT);
                if (Set.of("PAUSED", "STOPPED").contains(state)) {
                    entry.put("initial_state", state);
                } else if (!state.equals("RUNNING")) {
                    // A worker does not report the state that was requested for such a connector.
                    exporting
                            .notes()
                            .accept(
                                    "Connector %s is %s. Its copy will run, unless you add initial_state."
                                            .formatted(name, connector.getValue()));
                }
                entries.add(entry);
            }
        }
        return entries;
    }
}
