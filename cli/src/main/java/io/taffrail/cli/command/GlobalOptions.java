package io.taffrail.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Moves the options that precede a subcommand behind it, because only the subcommand declares them.
 */
public final class GlobalOptions implements IParameterPreprocessor {

    /** Each has one value. */
    static final Set<String> NAMES =
            Set.of(
                    "-b",
                    "--brokers",
                    "--http",
                    "--connect",
                    "--connect-user",
                    "--format",
                    "--profile",
                    CommandConfig.OPTION);

    /** The index of the first argument from this one that is not part of a global option. */
    public static int skip(List<String> arguments, int from) {
        int at = from;
        while (at < arguments.size() && NAMES.contains(arguments.get(at).split("=", 2)[0])) {
            at += arguments.get(at).contains("=") ? 1 : 2;
        }
        return Math.min(at, arguments.size());
    }

    @Override
    @SuppressWarnings("JdkObsolete") // The signature is picocli's.
    public boolean preprocess(
            Stack<String> stack,
            CommandSpec root,
            @Nullable ArgSpec none,
            Map<String, Object> info) {
        List<String> arguments = List.copyOf(stack.reversed());
        List<String> path = new ArrayList<>();
        List<String> moved = new ArrayList<>();
        int at = 0;
        for (CommandSpec command = root; !command.subcommands().isEmpty(); at++) {
            int end = skip(arguments, at);
            moved.addAll(arguments.subList(at, end));
            at = end;
            CommandLine next =
                    at < arguments.size() ? command.subcommands().get(arguments.get(at)) : null;
            if (next == null) {
                // Without a command, the user needs the list of commands or the error about its
                // name.
                moved.clear();
                break;
            }
            path.add(arguments.get(at));
            command = next.getCommandSpec();
        }
        stack.clear();
        Stream.of(path, moved, arguments.subList(at, arguments.size()))
                .flatMap(List::stream)
                .toList()
                .reversed()
                .forEach(stack::push);
        return false;
    }
}
