package io.taffrail.cli.connector;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.connector.ConnectorStatus.Part;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code taffrail connector restart}: restarts a whole connector, its failed parts, or one task.
 */
@Command(
        name = "restart",
        description = "Restart a connector and its tasks, only the failed ones, or a single task.",
        mixinStandardHelpOptions = true)
final class RestartCommand implements Callable<Integer> {

    @Mixin private ConnectClient connect = new ConnectClient();
    @Mixin private Output output = new Output();

    @Parameters(paramLabel = "NAME", description = "The connector name.")
    private String name = "";

    @Option(names = "--failed", description = "Restart only the failed connector and tasks.")
    private boolean onlyFailed;

    @Option(names = "--task", paramLabel = "N", description = "Restart only this task.")
    private @Nullable Integer task;

    @Mixin private DryRunOptions planned = new DryRunOptions();

    @Override
    public Integer call() throws InterruptedException {
        if (onlyFailed && task != null) {
            throw new CommandFailure("--failed and --task are mutually exclusive.");
        }
        List<String> chosen =
                chosen(new Connectors(connect).status(name)).stream().map(Part::name).toList();
        if (planned.confirm(new Connectors(connect).plan("restart " + chosen, List.of(name)))
                && !chosen.isEmpty()) {
            connect.send("POST", Connectors.path(name) + restartPath(), null);
        }
        output.print(
                planned.json(
                        Output.object(
                                "connector",
                                name,
                                "restarted",
                                chosen,
                                "dry_run",
                                planned.isDryRun())),
                chosen.isEmpty()
                        ? name + " has no failures to restart"
                        : "%s %s: %s"
                                .formatted(
                                        planned.isDryRun() ? "would restart" : "restarted",
                                        name,
                                        String.join(", ", chosen)));
        return 0;
    }

    private List<Part> chosen(ConnectorStatus status) {
        if (onlyFailed) {
            return status.failed();
        }
        if (task == null) {
            return status.parts().toList();
        }
        List<Part> found =
                status.tasks().stream().filter(each -> each.name().equals("task " + task)).toList();
        if (found.isEmpty()) {
            throw new CommandFailure(
                    "Connector %s has no task %d. Its tasks: %s."
                            .formatted(
                                    name,
                                    task,
                                    status.tasks().isEmpty()
                                            ? "none"
                                            : String.join(
                                                    ", ",
                                                    status.tasks().stream()
                                                            .map(Part::name)
                                                            .toList())));
        }
        return found;
    }

    private String restartPath() {
        return task == null
                ? "/restart?includeTasks=true&onlyFailed=" + onlyFailed
                : "/tasks/" + task + "/restart";
    }
}
