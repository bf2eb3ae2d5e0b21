package io.taffrail.cli.command;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a command that deletes something. On a terminal, it prompts for confirmation. */
public final class DeletionOptions extends DryRunOptions {

    @Option(
            names = {"-y", "--yes"},
            description = "Do not prompt for confirmation on a terminal.")
    private boolean isConfirmed;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    /** A plan id shows that the user has already reviewed the plan. */
    @Override
    public boolean isInteractive() {
        return !isConfirmed && !isDryRun() && !hasPlanId() && Terminal.isInteractive();
    }

    @Override
    void ask(List<String> effects) {
        (effects.isEmpty() ? List.of(command.usageMessage().description()) : effects)
                .forEach(line -> System.err.println(Output.printable(line)));
        Terminal.confirm("Run `%s`%s?".formatted(Output.printable(words()), target()));
    }

    /**
     * The command as it was typed, without its connection options, which can contain a password.
     */
    private String words() {
        List<String> words =
                new ArrayList<>(List.of(command.qualifiedName().replaceFirst("^\\S+ ", "")));
        for (ArgSpec argument :
                new LinkedHashSet<>(command.commandLine().getParseResult().matchedArgs())) {
            if (argument instanceof OptionSpec option) {
                if (GlobalOptions.NAMES.contains(option.longestName())) {
                    continue;
                }
                words.add(option.longestName());
            }
            if (argument.arity().max() > 0) {
                argument.originalStringValues().forEach(value -> words.add(Shell.quote(value)));
            }
        }
        return String.join(" ", words);
    }

    private String target() {
        String profile =
                CommandConfig.current()
                        .profileName()
                        .map(name -> " with profile " + name)
                        .orElse("");
        String address = TargetCluster.address(command);
        return address == null ? profile : " on " + address + profile;
    }
}
