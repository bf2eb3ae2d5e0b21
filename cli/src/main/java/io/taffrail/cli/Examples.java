package io.taffrail.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;

/** Renders the examples in a command's help, from the resource {@code examples.txt}. */
final class Examples implements IHelpSectionRenderer {

    private static final List<String> FIRST_STEPS = List.of("up", "produce", "consume", "profile");

    @Override
    public String render(Help help) {
        List<String> examples = of(help.commandSpec(), all());
        return (examples.isEmpty()
                        ? ""
                        : examples.stream()
                                .collect(Collectors.joining("\n  ", "\nExamples:\n  ", "\n")))
                + help.footer();
    }

    /** A command with subcommands shows the first example of each. */
    private static List<String> of(CommandSpec command, List<String> all) {
        if (command.subcommands().isEmpty()) {
            return all.stream()
                    .filter(line -> (line + " ").startsWith(command.qualifiedName() + " "))
                    .toList();
        }
        return command.subcommands().entrySet().stream()
                .filter(each -> command.parent() != null || FIRST_STEPS.contains(each.getKey()))
                .flatMap(each -> of(each.getValue().getCommandSpec(), all).stream().limit(1))
                .toList();
    }

    private static List<String> all() {
        try (InputStream in =
                Objects.requireNonNull(Examples.class.getResourceAsStream("examples.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
