package io.taffrail.cli.registry;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/**
 * {@code taffrail schema delete}: deletes a subject or a version, and reports the effect on
 * records.
 */
@Command(
        name = "delete",
        description = {
            "Delete a subject, or one version of it.",
            "After a soft delete, records remain readable because their schema id"
                    + " still resolves. A second delete with --permanent removes the schema."
        })
final class DeleteCommand implements Callable<Integer> {

    @Mixin HelpOption help = new HelpOption();
    @Mixin private TargetCluster cluster = new TargetCluster();
    private final GatewayClient gateway = cluster.gateway();
    @Mixin private Output output = new Output();

    @Parameters(paramLabel = "SUBJECT", description = "The subject name.")
    private String subject = "";

    @Option(
            names = "--version",
            paramLabel = "N",
            description = "Delete only this version (default: all).")
    private @Nullable Integer version;

    @Option(
            names = "--permanent",
            description = "Permanently delete a subject or version that is already soft-deleted.")
    private boolean permanent;

    @Mixin private DeletionOptions planned = new DeletionOptions();

    @Override
    public Integer call() throws InterruptedException {
        var registry = new RegistryClient(gateway);
        List<JsonNode> chosen = chosen(registry.versions(subject));
        List<JsonNode> versions = chosen.stream().map(each -> each.path("version")).toList();
        List<JsonNode> ids = chosen.stream().map(each -> each.path("id")).toList();
        requireUnused(registry, versions);
        String consequence =
                "records with schema id "
                        + RegistryClient.numbers(ids)
                        + (permanent
                                ? " can no longer be decoded, unless another subject uses the same schema"
                                : " remain readable");
        String what = subject + " version " + RegistryClient.numbers(versions);
        if (planned.isInteractive()) {
            System.err.println("After the deletion of " + what + ", " + consequence + ".");
        }
        registry.delete(planned, subject, version, permanent);
        output.note(consequence);
        var json = new LinkedHashMap<String, Object>();
        json.put("subject", subject);
        json.put("versions", versions);
        json.put("ids", ids);
        json.put("permanent", permanent);
        json.put("dry_run", planned.isDryRun());
        output.print(
                planned.json(json),
                (planned.isDryRun() ? "would delete " : "deleted ")
                        + what
                        + (permanent ? " permanently" : ""));
        return 0;
    }

    private void requireUnused(RegistryClient registry, List<JsonNode> versions)
            throws InterruptedException {
        for (JsonNode each : versions) {
            List<String> users = registry.referencedBy(subject, each.asInt());
            if (!users.isEmpty()) {
                throw new CommandFailure(
                        "%s version %s is referenced by %s. Delete the referencing schemas first."
                                .formatted(subject, each.asString(), String.join(", ", users)));
            }
        }
    }

    private List<JsonNode> chosen(List<JsonNode> versions) {
        List<JsonNode> named =
                versions.stream()
                        .filter(each -> version == null || each.path("version").asInt(0) == version)
                        .toList();
        if (named.isEmpty()) {
            throw new CommandFailure(
                    "Subject "
                            + subject
                            + " has no version "
                            + version
                            + ". Its versions are "
                            + RegistryClient.numbers(
                                    versions.stream().map(each -> each.path("version")).toList())
                            + ".");
        }
        List<JsonNode> present =
                named.stream().filter(each -> !each.path("deleted").asBoolean(false)).toList();
        if (permanent && !present.isEmpty()) {
            throw new CommandFailure(
                    ("%s is not soft-deleted. Delete it without --permanent first, and"
                                    + " permanently once no record uses it.")
                            .formatted(
                                    version == null ? subject : subject + " version " + version));
        }
        if (!permanent && present.isEmpty()) {
            throw new CommandFailure(
                    "%s is already soft-deleted. Use --permanent to delete it permanently."
                            .formatted(
                                    version == null ? subject : subject + " version " + version));
        }
        return permanent ? named : present;
    }
}
