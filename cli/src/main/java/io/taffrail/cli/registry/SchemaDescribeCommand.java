package io.taffrail.cli.registry;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail schema describe}: a subject with its versions, and one of them in full. */
@Command(
        name = "describe",
        description = "Show a subject's versions, and one version's schema and references.")
final class SchemaDescribeCommand implements Callable<Integer> {

    @Mixin HelpOption help = new HelpOption();
    @Mixin private TargetCluster cluster = new TargetCluster();
    private final GatewayClient gateway = cluster.gateway();
    @Mixin private Output output = new Output();

    @Parameters(paramLabel = "SUBJECT", description = "The subject name.")
    private String subject = "";

    @Option(
            names = "--version",
            paramLabel = "N",
            description = "The version to show (default: latest).")
    private @Nullable Integer version;

    @Override
    public Integer call() throws InterruptedException {
        var registry = new RegistryClient(gateway);
        List<JsonNode> versions = registry.versions(subject);
        JsonNode shown = shown(versions);
        String level = registry.level(subject);
        boolean isOwn = registry.hasOwnLevel(subject);
        List<String> users = registry.referencedBy(subject, shown.path("version").asInt(0));
        List<String> references = new ArrayList<>();
        shown.path("references").forEach(each -> references.add(reference(each)));
        String text = shown.path("schema").asString("");
        if (output.isJson()) {
            var json = new LinkedHashMap<String, @Nullable Object>();
            json.put("subject", subject);
            json.put("compatibility", level);
            json.put("versions", versions.stream().map(SchemaDescribeCommand::json).toList());
            json.put("shown_version", shown.path("version"));
            json.put("references", shown.path("references"));
            json.put("used_by", users);
            json.put("schema", text);
            Output.json(json);
            return 0;
        }
        Output.lines(Map.of("compatibility", level + (isOwn ? "" : " (the registry's default)")));
        Output.table(
                List.of("VERSION", "ID", "TYPE", "REGISTERED"),
                versions.stream().map(SchemaDescribeCommand::row).toList());
        System.out.println();
        var head = new LinkedHashMap<String, Object>();
        head.put("version", shown.path("version").asString(""));
        head.put("refers to", orDash(references));
        head.put("used by", orDash(users));
        Output.lines(head);
        System.out.println(SchemaText.readable(text));
        return 0;
    }

    private static String orDash(List<String> names) {
        return names.isEmpty() ? "-" : String.join(", ", names);
    }

    /** Selects a deleted version only if it is requested or there is no other. */
    private JsonNode shown(List<JsonNode> versions) {
        JsonNode latest = null;
        for (JsonNode each : versions) {
            boolean isWanted =
                    version == null
                            ? !each.path("deleted").asBoolean(false)
                            : each.path("version").asInt(0) == version;
            latest = isWanted ? each : latest;
        }
        if (latest == null && version != null) {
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
        return latest == null ? versions.getLast() : latest;
    }

    private static String reference(JsonNode reference) {
        return "%s (%s version %s)"
                .formatted(
                        reference.path("name").asString(""),
                        reference.path("subject").asString(""),
                        reference.path("version").asString(""));
    }

    private static List<String> row(JsonNode version) {
        String time = registeredAt(version);
        boolean isDeleted = version.path("deleted").asBoolean(false);
        return List.of(
                version.path("version").asString(""),
                version.path("id").asString(""),
                RegistryClient.type(version),
                isDeleted ? "deleted" : time == null ? "-" : time);
    }

    private static @Nullable String registeredAt(JsonNode version) {
        JsonNode ms = version.path("ts");
        return ms.isNumber() ? Instant.ofEpochMilli(ms.asLong()).toString() : null;
    }

    private static Map<String, @Nullable Object> json(JsonNode version) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("version", version.path("version"));
        json.put("id", version.path("id"));
        json.put("type", RegistryClient.type(version));
        json.put("registered_at", registeredAt(version));
        json.put("deleted", version.path("deleted").asBoolean(false));
        return json;
    }
}
