package io.taffrail.cli.connector;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.Output;
import io.taffrail.cli.connector.ConnectorStatus.Part;
import io.taffrail.plan.ConnectorSecrets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code taffrail connector describe}: a connector's tasks, failures and settings. */
@Command(
        name = "describe",
        description =
                "Show a connector's tasks, failures and configuration. Exits with"
                        + " status 1 if the connector or a task has failed.",
        mixinStandardHelpOptions = true)
final class ConnectorDescribeCommand implements Callable<Integer> {

    @Mixin private ConnectClient connect = new ConnectClient();
    @Mixin private Output output = new Output();

    @Parameters(paramLabel = "NAME", description = "The connector name.")
    private String name = "";

    @Option(names = "--trace", description = "Show the full stack trace of each failure.")
    private boolean hasTrace;

    @Override
    public Integer call() throws InterruptedException {
        var connectors = new Connectors(connect);
        ConnectorStatus status = connectors.status(name);
        List<String> topics = connectors.topics(name);
        Map<String, String> stored = Objects.requireNonNullElse(connectors.config(name), Map.of());
        ConnectorSecrets secrets = connectors.secrets(stored);
        var config = new TreeMap<>(stored);
        config.replaceAll(secrets::mask);
        status = status.withTraces(trace -> secrets.maskText(trace, stored));
        if (output.isJson()) {
            Output.json(json(status, topics, config));
        } else {
            print(status, topics, config);
        }
        return status.failed().isEmpty() ? 0 : 1;
    }

    private void print(ConnectorStatus status, List<String> topics, Map<String, String> config) {
        var head = new LinkedHashMap<String, String>();
        head.put("name", status.name());
        head.put("type", status.type());
        head.put("state", status.connector().state() + " on " + status.connector().worker());
        head.put("topics", topics.isEmpty() ? "-" : String.join(", ", topics));
        Output.lines(head);
        for (Part failed : status.failed()) {
            System.out.println();
            System.out.println(failed.name() + " has failed:");
            List<String> lines = hasTrace ? failed.trace().lines().toList() : failed.reasons();
            lines.forEach(line -> System.out.println("  " + line));
        }
        System.out.println();
        Output.tableOf(
                status.tasks(),
                List.of(
                        column("TASK", task -> task.name().substring("task ".length())),
                        column("STATE", task -> task.state()),
                        column("WORKER", task -> task.worker())));
        System.out.println();
        Output.tableOf(
                config.entrySet(),
                List.of(
                        column("SETTING", each -> each.getKey()),
                        column("VALUE", each -> each.getValue())));
    }

    private static Map<String, @Nullable Object> json(
            ConnectorStatus status, List<String> topics, Map<String, String> config) {
        Map<String, @Nullable Object> json = status.json();
        json.put("worker", status.connector().worker());
        json.put("trace", orNull(status.connector().trace()));
        json.put("topics", topics);
        json.put("tasks", status.tasks().stream().map(ConnectorDescribeCommand::json).toList());
        json.put("config", config);
        return json;
    }

    private static Map<String, @Nullable Object> json(Part task) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("task", Integer.valueOf(task.name().substring("task ".length())));
        json.put("state", task.state());
        json.put("worker", task.worker());
        json.put("trace", orNull(task.trace()));
        return json;
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
