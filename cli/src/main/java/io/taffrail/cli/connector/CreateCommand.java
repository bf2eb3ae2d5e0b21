package io.taffrail.cli.connector;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Units;
import io.taffrail.cli.connector.Connectors.Validation;
import io.taffrail.plan.ConnectorSecrets;
import io.taffrail.plan.Plan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code taffrail connector create}. It also updates a connector, so that a file can be applied
 * repeatedly.
 */
@Command(
        name = "create",
        description = {
            "Create a connector, or replace the configuration of an existing one.",
            "The worker validates the configuration first. Errors are listed by setting."
        },
        mixinStandardHelpOptions = true)
final class CreateCommand implements Callable<Integer> {

    @Mixin private ConnectClient connect = new ConnectClient();
    @Mixin private Output output = new Output();

    @Parameters(
            paramLabel = "FILE|NAME",
            description =
                    "A JSON or properties file, or - for standard input. With -c, the"
                            + " connector's name.")
    private String given = "";

    @Option(
            names = {"-c", "--config"},
            paramLabel = "SETTING=VALUE",
            description =
                    "A connector setting, which overrides the value in a .json or"
                            + " .properties file. Repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The connector's name, which overrides the name in the file.")
    private @Nullable String name;

    @Mixin private DryRunOptions planned = new DryRunOptions();

    /**
     * @param before null for an added setting
     * @param after null for a removed setting
     */
    private record Change(String setting, @Nullable String before, @Nullable String after) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        ConnectorFile file = file();
        String connector = connectorName(file);
        var config = new TreeMap<>(file.config());
        config.putAll(Units.settings(settings));
        config.put("name", connector);
        InstalledPlugins.of(connect, false).require(config.get("connector.class"));
        var connectors = new Connectors(connect);
        Map<String, String> before = connectors.config(connector);
        Map<String, String> stored = before == null ? Map.of() : before;
        ConnectorSecrets secrets = connectors.secrets(stored);
        config.putAll(secrets.restore(config, stored));
        Validation validation = connectors.validate(config);
        if (!validation.errors().isEmpty()) {
            reject(connector, validation.errors());
            return 1;
        }
        List<Change> changes = changes(stored, config, validation.hidden());
        boolean isApplied =
                planned.confirm(
                        new Plan(
                                "configure_connector",
                                List.of(Plan.target("connector", connector)),
                                before + "\n" + config));
        if (isApplied && before == null && file.initialState() != null) {
            connectors.create(connector, config, file.initialState());
        } else if (isApplied && !changes.isEmpty()) {
            connectors.save(connector, config);
        }
        report(connector, before == null, changes);
        return 0;
    }

    private ConnectorFile file() throws IOException {
        boolean isName =
                !settings.isEmpty()
                        && !given.equals("-")
                        && !given.endsWith(".json")
                        && !given.endsWith(".properties");
        return isName ? new ConnectorFile(given, Map.of(), null) : ConnectorFile.read(given);
    }

    private String connectorName(ConnectorFile file) {
        String found = name == null ? file.name() : name;
        if (found == null || found.isBlank()) {
            throw new CommandFailure(given + " does not name the connector. Specify --name.");
        }
        return found.strip();
    }

    private void reject(String connector, Map<String, List<String>> errors) {
        if (output.isJson()) {
            var json = new LinkedHashMap<String, Object>();
            json.put("connector", connector);
            json.put("errors", errors);
            json.put("dry_run", planned.isDryRun());
            Output.json(json);
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        errors.forEach((setting, reasons) ->
                reasons.forEach(reason -> rows.add(List.of(setting, reason))));
        Output.table(List.of("SETTING", "ERROR"), rows);
        System.out.println(
                "The configuration of " + connector + " is invalid. Correct these settings.");
    }

    private static List<Change> changes(
            Map<String, String> before, Map<String, String> after, ConnectorSecrets secrets) {
        var all = new TreeSet<>(before.keySet());
        all.addAll(after.keySet());
        return all.stream()
                .filter(each -> !Objects.equals(before.get(each), after.get(each)))
                .map(each ->
                        new Change(
                                each,
                                shown(secrets, each, before.get(each)),
                                shown(secrets, each, after.get(each))))
                .toList();
    }

    private static @Nullable String shown(
            ConnectorSecrets secrets, String setting, @Nullable String value) {
        return value == null ? null : secrets.mask(setting, value);
    }

    private void report(String connector, boolean isNew, List<Change> changes) {
        if (output.isJson()) {
            var json = new LinkedHashMap<String, Object>();
            json.put("connector", connector);
            json.put("new", isNew);
            json.put("changes", changes.stream().map(CreateCommand::json).toList());
            json.put("dry_run", planned.isDryRun());
            Output.json(planned.json(json));
            return;
        }
        if (changes.isEmpty()) {
            System.out.println(connector + " already has this configuration");
            return;
        }
        if (!isNew) {
            Output.tableOf(
                    changes,
                    List.of(
                            column("SETTING", each -> each.setting()),
                            column(
                                    "BEFORE",
                                    each -> Objects.requireNonNullElse(each.before(), "-")),
                            column(
                                    "AFTER",
                                    each -> Objects.requireNonNullElse(each.after(), "-"))));
        }
        String done = isNew ? "created " : "changed ";
        String intended = isNew ? "would create " : "would change ";
        System.out.println((planned.isDryRun() ? intended : done) + connector);
    }

    private static Map<String, @Nullable Object> json(Change change) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("setting", change.setting());
        json.put("before", change.before());
        json.put("after", change.after());
        return json;
    }
}
