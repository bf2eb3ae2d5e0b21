package io.taffrail.cli.gateway;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail stray list|adopt|remove}. */
@Command(name = "stray", description = "List, adopt and remove logs that brokers have set aside.")
public final class StrayCommand {

    @Command(
            name = "list",
            description = "List the log directories on brokers that belong to no replica.",
            mixinStandardHelpOptions = true)
    int list(@Mixin TargetCluster cluster, @Mixin Output output) throws InterruptedException {
        GatewayClient gateway = cluster.gateway();
        JsonNode list = gateway.send("GET", gateway.clusterPath() + "/stray-logs", null);
        List<JsonNode> logs = list.path("data").valueStream().toList();
        output.list(
                logs,
                StrayCommand::json,
                List.of(
                        column("BROKER", log -> text(log, "broker_id")),
                        column("PATH", log -> text(log, "path")),
                        column(
                                "PARTITION",
                                log ->
                                        log.hasNonNull("topic_name")
                                                ? text(log, "topic_name")
                                                        + "-"
                                                        + text(log, "partition_id")
                                                : "-"),
                        column("FIRST OFFSET", log -> text(log, "first_offset")),
                        column("SIZE", log -> size(log))));
        JsonNode unavailable = list.path("unavailable_broker_ids");
        if (!unavailable.isEmpty()) {
            throw new CommandFailure(
                    "The list is incomplete, because brokers "
                            + unavailable
                            + " are unavailable. See `taffrail cluster health`.");
        }
        return 0;
    }

    @Command(
            name = "adopt",
            description =
                    "Restore a stray log as the log of an empty partition. With only"
                            + " --topic, restore one log for each partition. Creates the topic"
                            + " if it does not exist.",
            mixinStandardHelpOptions = true)
    int adopt(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Parameters(
                            index = "0",
                            arity = "0..1",
                            paramLabel = "BROKER",
                            description = "The broker id.")
                    @Nullable Integer broker,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "PATH",
                            description = "The path that `stray list` shows.")
                    @Nullable String path,
            @Option(
                            names = "--topic",
                            paramLabel = "TOPIC",
                            description =
                                    "The target topic (default: the topic in the directory's name).")
                    @Nullable String topic,
            @Option(
                            names = {"-p", "--partition"},
                            paramLabel = "P",
                            description =
                                    "The target partition (default: the partition in the"
                                            + " directory's name).")
                    @Nullable Integer partition,
            @Mixin DryRunOptions planned)
            throws InterruptedException {
        boolean dryRun = planned.isDryRun();
        GatewayClient gateway = cluster.gateway();
        var selection = new LinkedHashMap<String, @Nullable Object>();
        selection.put("broker_id", broker);
        selection.put("path", path);
        selection.put("topic_name", topic);
        selection.put("partition_id", partition);
        JsonNode adoption = gateway.send(planned, "POST", "stray-logs:adopt", selection);
        String name = adoption.path("topic_name").asString("");
        int created = adoption.path("created_partitions_count").asInt(0);
        if (created > 0) {
            output.note(
                    "%s topic %s with %d %s, one replica and retention.ms=-1"
                            .formatted(
                                    dryRun ? "would create" : "created",
                                    name,
                                    created,
                                    created == 1 ? "partition" : "partitions"));
        }
        for (JsonNode log : adoption.path("data")) {
            var json = new LinkedHashMap<String, Object>();
            json.put("broker", log.path("broker_id"));
            json.put("path", log.path("path"));
            json.put("topic", name);
            json.put("partition", log.path("partition_id"));
            json.put("end_offset", log.path("log_end_offset"));
            json.put("topic_created", created > 0);
            json.put("dry_run", dryRun);
            output.print(
                    planned.json(json),
                    "%s %s on broker %s as %s-%s%s"
                            .formatted(
                                    dryRun ? "would adopt" : "adopted",
                                    text(log, "path"),
                                    text(log, "broker_id"),
                                    name,
                                    text(log, "partition_id"),
                                    dryRun
                                            ? ""
                                            : ", which ends at offset "
                                                    + text(log, "log_end_offset")));
        }
        return 0;
    }

    @Command(
            name = "remove",
            description = "Delete a stray log and its records.",
            mixinStandardHelpOptions = true)
    int remove(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Parameters(index = "0", paramLabel = "BROKER", description = "The broker id.")
                    int broker,
            @Parameters(
                            index = "1",
                            paramLabel = "PATH",
                            description = "The path that `stray list` shows.")
                    String path,
            @Mixin DeletionOptions planned)
            throws InterruptedException {
        boolean dryRun = planned.isDryRun();
        GatewayClient gateway = cluster.gateway();
        JsonNode log =
                gateway.send(
                                planned,
                                "POST",
                                "stray-logs:remove",
                                Map.of("broker_id", broker, "path", path))
                        .path("log");
        Map<String, Object> json = json(log);
        json.put("dry_run", dryRun);
        output.print(
                planned.json(json),
                "%s %s on broker %d (%s)"
                        .formatted(
                                dryRun ? "would remove" : "removed",
                                text(log, "path"),
                                broker,
                                size(log)));
        return 0;
    }

    private static Map<String, Object> json(JsonNode log) {
        var json = new LinkedHashMap<String, Object>();
        json.put("broker", log.path("broker_id"));
        json.put("path", log.path("path"));
        json.put("topic", log.path("topic_name"));
        json.put("partition", log.path("partition_id"));
        json.put("first_offset", log.path("first_offset"));
        json.put("size_bytes", log.path("size_bytes"));
        return json;
    }

    private static String size(JsonNode log) {
        return BrokerCommand.megabytes(log.path("size_bytes").asLong(0));
    }

    /** A directory's name can contain control characters, which a terminal would interpret. */
    private static String text(JsonNode log, String field) {
        return log.hasNonNull(field)
                ? log.path(field).asString("").replaceAll("\\p{Cc}", "?")
                : "-";
    }
}
