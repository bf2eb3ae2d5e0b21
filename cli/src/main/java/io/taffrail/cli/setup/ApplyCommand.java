package io.taffrail.cli.setup;

import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.InputFile;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.connector.ConnectClient;
import io.taffrail.plan.Plan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code taffrail apply FILE}. It uses only HTTP. */
@Command(
        name = "apply",
        description = {
            "Make the cluster match a YAML file of topics, schemas, queues, webhooks, inbound endpoints, connectors, user groups, ACLs and quotas.",
            "It validates the whole file first. With --dry-run, it exits with status 4 if anything differs."
        },
        mixinStandardHelpOptions = true)
public final class ApplyCommand implements Callable<Integer> {

    private static final int EXIT_DIFFERS = 4;

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private ConnectClient connect = new ConnectClient();
    @Mixin private Output output = new Output();
    @Mixin private DeletionOptions planned = new DeletionOptions();

    @Parameters(paramLabel = "FILE", description = "The set-up file, or - for standard input.")
    private String file = "";

    @Option(
            names = "--prune",
            paramLabel = "PREFIX",
            description =
                    "Also remove the settings and resources with this prefix that the file does not name, except topics, queues and webhooks. '*' matches all. Repeatable.")
    private List<String> pruned = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        var problems = new Problems(InputFile.name(file));
        String text = InputFile.read(file, "Create one with `taffrail export > taffrail.yaml`.");
        Map<Section, List<Entry>> sections =
                SetupParser.parse(text, new Variables(System::getenv), problems);
        var input =
                new Planning.Input(
                        sections,
                        Path.of(file).resolveSibling(""),
                        new Prefixes(pruned),
                        problems,
                        ApplyReport::note);
        try (var api = new Api(cluster.gateway())) {
            var planning = new Planning(input, api, connect);
            List<Step> steps = planning.steps();
            List<Change> changes = steps.stream().flatMap(step -> step.changes().stream()).toList();
            var report = new ApplyReport(output, planned);
            Plan plan =
                    plan(steps)
                            .withEffects(() ->
                                    planned.isInteractive()
                                            ? ApplyReport.preview(changes)
                                            : List.of());
            boolean isApplied =
                    planned.confirm(plan, changes.stream().anyMatch(Change::needsConfirmation));
            if (isApplied) {
                new StepRunner(problems, report::print).run(steps);
            } else {
                changes.forEach(report::print);
            }
            report.summarize(changes, planning.unchangedCount());
            return isApplied || steps.isEmpty() ? 0 : EXIT_DIFFERS;
        }
    }

    /** The effects are omitted, because their counts of records change. */
    private static Plan plan(List<Step> steps) {
        return new Plan(
                "apply_setup",
                steps.stream()
                        .flatMap(step -> step.changes().stream())
                        .map(each ->
                                Plan.target(
                                        "action",
                                        each.action(),
                                        "section",
                                        each.section(),
                                        "name",
                                        each.name(),
                                        "differences",
                                        each.differences()))
                        .toList(),
                steps.stream().map(Step::state).toList().toString());
    }
}
