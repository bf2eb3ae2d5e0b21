package io.taffrail.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/**
 * A command that the launcher script runs. It is declared here for the help and the completion, and
 * is reached only if the launcher cannot run it.
 */
abstract class LauncherCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Unmatched
    @SuppressWarnings("UnusedVariable") // The launcher's options are not declared here.
    private List<String> arguments = new ArrayList<>();

    @Override
    public Integer call() {
        throw new CommandLine.ParameterException(
                spec.commandLine(),
                (switch (this) {
                            case Up _, Gateway _ ->
                                    "`%s` must be the first argument, and does not accept connection options.";
                            case Connect _ ->
                                    "`%s` must be the first argument. In a container, it requires the image taffrail-connect.";
                            default ->
                                    "`%s` is available only in a source checkout, as the first argument of ./taffrail.";
                        })
                        .formatted(spec.name()));
    }

    @Command(
            name = "up",
            description = {
                "Run a node with all services in one process.",
                "Run `taffrail up --help` for its options."
            })
    static final class Up extends LauncherCommand {}

    @Command(
            name = "gateway",
            description = {"Run a gateway.", "Run `taffrail gateway --help` for its options."})
    static final class Gateway extends LauncherCommand {}

    @Command(
            name = "connect",
            description = {
                "Run a Kafka Connect worker.",
                "Run `taffrail connect --help` for its options."
            })
    static final class Connect extends LauncherCommand {}

    @Command(name = "build", description = "Build the project (in a source checkout).")
    static final class Build extends LauncherCommand {}

    @Command(name = "package", description = "Create installable packages (in a source checkout).")
    static final class Packages extends LauncherCommand {}
}
