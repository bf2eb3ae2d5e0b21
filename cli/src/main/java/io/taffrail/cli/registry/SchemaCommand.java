package io.taffrail.cli.registry;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code taffrail schema list|check|register}. The other subcommands have their own classes. */
@Command(
        name = "schema",
        description =
                "List, show, check, register and delete schemas, or infer one from records or CSV.",
        subcommands = {
            SchemaDescribeCommand.class,
            GetCommand.class,
            ConfigCommand.class,
            DeleteCommand.class,
            InferCommand.class
        })
public final class SchemaCommand {

    @Command(
            name = "list",
            description = "List subjects with their latest schema and compatibility level.",
            mixinStandardHelpOptions = true)
    int list(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Option(names = "--deleted", description = "Include soft-deleted subjects.")
                    boolean deleted)
            throws InterruptedException {
        GatewayClient gateway = cluster.gateway();
        List<JsonNode> subjects = new RegistryClient(gateway).subjects(deleted);
        List<Output.Column<JsonNode>> columns =
                new ArrayList<>(Output.fields("subject", "version", "id"));
        columns.add(column("TYPE", RegistryClient::type));
        columns.addAll(Output.fields("compatibility"));
        if (deleted) {
            columns.add(
                    column(
                            "STATE",
                            each -> each.path("deleted").asBoolean(false) ? "deleted" : "-"));
        }
        output.list(subjects, SchemaCommand::json, columns);
        return 0;
    }

    private static Map<String, Object> json(JsonNode subject) {
        var json = new LinkedHashMap<String, Object>();
        json.put("subject", subject.path("subject").asString(""));
        json.put("version", subject.path("version").asInt(0));
        json.put("id", subject.path("id").asInt(0));
        json.put("type", RegistryClient.type(subject));
        json.put("compatibility", subject.path("compatibility").asString(""));
        json.put("deleted", subject.path("deleted").asBoolean(false));
        return json;
    }

    @Command(
            name = "check",
            description =
                    "Check whether a schema can be registered. Prints the reasons and"
                            + " exits with status 1 if it would be rejected.",
            mixinStandardHelpOptions = true)
    int check(@Mixin TargetCluster cluster, @Mixin Output output, @Mixin SchemaArguments given)
            throws IOException, InterruptedException {
        GatewayClient gateway = cluster.gateway();
        SchemaCheckResult result =
                SchemaCheckResult.of(new RegistryClient(gateway), given.subject(), given.read());
        output.print(result.json(), result.isAccepted() ? accepted(result) : result.rejection());
        return result.isAccepted() ? 0 : 1;
    }

    private static String accepted(SchemaCheckResult result) {
        return result.known()
                .map(known -> registered(result, known))
                .orElse(result.subject() + " accepts this schema");
    }

    private static String registered(SchemaCheckResult result, JsonNode known) {
        return "%s already has this schema: version %s, id %s"
                .formatted(
                        result.subject(),
                        known.path("version").asString(""),
                        known.path("id").asString(""));
    }

    @Command(
            name = "register",
            description = "Register a schema as the next version of a subject.",
            mixinStandardHelpOptions = true)
    int register(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin SchemaArguments given,
            @Option(names = "--dry-run", description = "Check the schema without registering it.")
                    boolean dryRun)
            throws IOException, InterruptedException {
        GatewayClient gateway = cluster.gateway();
        var registry = new RegistryClient(gateway);
        Map<String, Object> schema = given.read();
        SchemaCheckResult result = SchemaCheckResult.of(registry, given.subject(), schema);
        if (!result.isAccepted()) {
            throw new CommandFailure(result.rejection());
        }
        JsonNode registered = null;
        if (result.known().isPresent()) {
            registered = result.known().get();
        } else if (!dryRun) {
            registered = registry.register(given.subject(), schema);
        }
        JsonNode version = registered == null ? null : registered.path("version");
        JsonNode id = registered == null ? null : registered.path("id");
        output.print(
                Output.object(
                        "subject",
                        given.subject(),
                        "version",
                        version,
                        "id",
                        id,
                        "type",
                        schema.get("schemaType"),
                        "new",
                        result.known().isEmpty(),
                        "dry_run",
                        dryRun),
                registered == null
                        ? "would register a new version of " + given.subject()
                        : result.known().isPresent()
                                ? registered(result, registered)
                                : "registered %s version %s, id %s"
                                        .formatted(given.subject(), version, id));
        return 0;
    }
}
