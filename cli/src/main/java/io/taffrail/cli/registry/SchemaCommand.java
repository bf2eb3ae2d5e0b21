package io.taffrail.cli.registry;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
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
            @Mixin TargetCluster on,
            @Mixin Output as,
            @Option(names = "--deleted", description = "Include soft-deleted subjects.")
                    boolean deleted)
            throws InterruptedException {
        GatewayClient gateway = on.gateway();
        List<JsonNode> subjects = new RegistryClient(gateway).subjects(deleted);
        if (as.isJson()) {
            Output.jsonLines(subjects.stream().map(SchemaCommand::json).toList());
            return 0;
        }
        List<String> header = List.of("SUBJECT", "VERSION", "ID", "TYPE", "COMPATIBILITY");
        Output.table(
                deleted ? with(header, "STATE") : header,
                subjects.stream()
                        .map(each -> deleted ? with(row(each), state(each)) : row(each))
                        .toList());
        return 0;
    }

    private static List<String> row(JsonNode subject) {
        return List.of(
                subject.path("subject").asString(""),
                subject.path("version").asString(""),
                subject.path("id").asString(""),
                RegistryClient.type(subject),
                subject.path("compatibility").asString(""));
    }

    private static List<String> with(List<String> cells, String last) {
        List<String> all = new ArrayList<>(cells);
        all.add(last);
        return all;
    }

    private static String state(JsonNode subject) {
        return subject.path("deleted").asBoolean(false) ? "deleted" : "-";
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
    int check(@Mixin TargetCluster on, @Mixin Output as, @Mixin SchemaArguments given)
            throws IOException, InterruptedException {
        GatewayClient gateway = on.gateway();
        SchemaCheckResult result =
                SchemaCheckResult.of(new RegistryClient(gateway), given.subject(), given.read());
        as.print(result.json(), result.isAccepted() ? accepted(result) : result.rejection());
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
            @Mixin TargetCluster on,
            @Mixin Output as,
            @Mixin SchemaArguments given,
            @Option(names = "--dry-run", description = "Check the schema without registering it.")
                    boolean dryRun)
            throws IOException, InterruptedException {
        GatewayClient gateway = on.gateway();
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
        if (as.isJson()) {
            var json = new LinkedHashMap<String, @Nullable Object>();
            json.put("subject", given.subject());
            json.put("version", registered == null ? null : registered.path("version"));
            json.put("id", registered == null ? null : registered.path("id"));
            json.put("type", schema.get("schemaType"));
            json.put("new", result.known().isEmpty());
            json.put("dry_run", dryRun);
            Output.json(json);
        } else if (registered == null) {
            System.out.println("would register a new version of " + given.subject());
        } else if (result.known().isPresent()) {
            System.out.println(registered(result, registered));
        } else {
            System.out.println(
                    "registered %s version %s, id %s"
                            .formatted(
                                    given.subject(),
                                    registered.path("version").asString(""),
                                    registered.path("id").asString("")));
        }
        return 0;
    }
}
