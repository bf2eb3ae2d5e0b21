package io.taffrail.cli.registry;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code taffrail schema config}: shows or sets the compatibility level. */
@Command(
        name = "config",
        description = {
            "Show or change the compatibility level of a subject, or the registry's"
                    + " default level.",
            "BACKWARD: the new schema can read old records. FORWARD: the old schema"
                    + " can read new records. FULL: both. NONE: no check. The _TRANSITIVE levels"
                    + " check against all versions instead of only the latest."
        },
        mixinStandardHelpOptions = true)
final class ConfigCommand implements Callable<Integer> {

    private static final String DEFAULT = "default";
    private static final String BUILT_IN = "BACKWARD";
    private static final List<String> LEVELS =
            List.of(
                    "NONE",
                    "BACKWARD",
                    "BACKWARD_TRANSITIVE",
                    "FORWARD",
                    "FORWARD_TRANSITIVE",
                    "FULL",
                    "FULL_TRANSITIVE");

    @Mixin private TargetCluster cluster = new TargetCluster();
    private final GatewayClient gateway = cluster.gateway();
    @Mixin private Output output = new Output();

    @Parameters(
            paramLabel = "[SUBJECT] [LEVEL]",
            arity = "0..2",
            hideParamSyntax = true,
            description =
                    "The level 'default' removes the override. A level without a"
                            + " subject sets the registry's default.")
    private List<String> words = new ArrayList<>();

    @Mixin private DryRunOptions planned = new DryRunOptions();

    @Override
    public Integer call() throws InterruptedException {
        boolean isForAll = words.isEmpty() || words.size() == 1 && isLevel(words.getFirst());
        String subject = isForAll ? null : words.getFirst();
        if (subject != null && subject.isEmpty()) {
            throw new CommandFailure(
                    "The subject is empty. Omit it to address the registry's default level.");
        }
        String wanted = words.size() == 2 || isForAll && !words.isEmpty() ? words.getLast() : null;
        if (wanted != null && !isLevel(wanted)) {
            throw new CommandFailure(
                    "Unknown compatibility level "
                            + wanted
                            + ". Use "
                            + String.join(", ", LEVELS)
                            + " or "
                            + DEFAULT
                            + ".");
        }
        var registry = new RegistryClient(gateway);
        String before = registry.level(subject);
        if (wanted != null) {
            registry.setLevel(planned, subject, wanted.equals(DEFAULT) ? null : wanted);
        }
        String after =
                wanted != null && planned.isDryRun()
                        ? expected(registry, subject, wanted)
                        : registry.level(subject);
        output.print(
                planned.json(
                        Output.object(
                                "subject",
                                subject,
                                "compatibility",
                                after,
                                "before",
                                before,
                                "dry_run",
                                planned.isDryRun())),
                (subject == null ? "default" : subject)
                        + ": "
                        + (wanted == null ? before : change(before, after)));
        return 0;
    }

    private static String expected(RegistryClient registry, @Nullable String subject, String wanted)
            throws InterruptedException {
        if (!wanted.equals(DEFAULT)) {
            return wanted.toUpperCase(Locale.ROOT);
        }
        return subject == null ? BUILT_IN : registry.level(null);
    }

    private static boolean isLevel(String word) {
        return word.equals(DEFAULT) || LEVELS.contains(word.toUpperCase(Locale.ROOT));
    }

    private String change(String before, String after) {
        return (planned.isDryRun() ? "would change from " : "changed from ")
                + before
                + " to "
                + after;
    }
}
