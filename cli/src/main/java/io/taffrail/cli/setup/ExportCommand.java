package io.taffrail.cli.setup;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.connector.ConnectClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code taffrail export}. */
@Command(
        name = "export",
        description =
                "Print the cluster's set-up as a file for `taffrail apply`, with variables in place of secrets.",
        mixinStandardHelpOptions = true)
public final class ExportCommand implements Callable<Integer> {

    /** Listing these needs a permission on the cluster, which a team's user does not have. */
    private static final Set<Section> CLUSTER_WIDE =
            Set.of(Section.USER_GROUPS, Section.ACLS, Section.QUOTAS);

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private ConnectClient connect = new ConnectClient();
    @Mixin private Output output = new Output();

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Export only the resources with this prefix. Repeatable.")
    private List<String> prefixes = new ArrayList<>();

    @Option(
            names = "--json-schema",
            description = "Print the file's JSON Schema for editors instead.")
    private boolean printsSchema;

    @Override
    public Integer call() throws InterruptedException {
        if (printsSchema) {
            Output.file(EditorSchema.json());
            return 0;
        }
        Prefixes selected = prefixes.isEmpty() ? Prefixes.ALL : new Prefixes(prefixes);
        try (var api = new Api(cluster.requireGateway());
                Admin admin = cluster.admin()) {
            var text =
                    new ExportText(
                            sections(
                                    new Exporting(
                                            api,
                                            admin,
                                            connect,
                                            selected,
                                            TopicDefinitions.names(admin),
                                            ApplyReport::note)));
            if (output.isJson()) {
                Output.json(text.document());
            } else {
                System.out.print(text.yaml());
            }
        }
        return 0;
    }

    private static Map<String, List<?>> sections(Exporting exporting) throws InterruptedException {
        Map<String, List<?>> sections = new LinkedHashMap<>();
        for (Section section : Section.values()) {
            try {
                List<?> entries = Kind.of(section).export(exporting);
                if (!entries.isEmpty() || section == Section.TOPICS) {
                    sections.put(section.key(), entries);
                }
            } catch (Rejection e) {
                if (e.status() != Rejection.FORBIDDEN || !CLUSTER_WIDE.contains(section)) {
                    throw new CommandFailure(
                            "Cannot export %s: %s".formatted(section.key(), e.reason()));
                }
                ApplyReport.note(
                        "The section %s is not exported: %s".formatted(section.key(), e.reason()));
            }
        }
        return sections;
    }
}
