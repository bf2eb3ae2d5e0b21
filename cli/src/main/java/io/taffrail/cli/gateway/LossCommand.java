package io.taffrail.cli.gateway;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code taffrail loss list|dismiss}. */
@Command(
        name = "loss",
        description = "List and dismiss reports of records that were deleted unread.")
public final class LossCommand {

    /** The options that select reports. */
    static final class Selection {
        @Option(
                names = {"-g", "--group"},
                paramLabel = "GROUP",
                description = "Only this group, queue or webhook:TOPIC:NAME.")
        @Nullable String group;

        @Option(names = "--topic", paramLabel = "TOPIC", description = "Only this topic.")
        @Nullable String topic;
    }

    @Command(
            name = "list",
            description = "List the reports that are not dismissed.",
            mixinStandardHelpOptions = true)
    int list(@Mixin TargetCluster cluster, @Mixin Output output, @Mixin Selection selection)
            throws InterruptedException {
        output.list(
                read(cluster.gateway(), selection.group, selection.topic),
                LossCommand::json,
                List.of(
                        column("TOPIC", loss -> text(loss, "topic_name")),
                        column("GROUP", loss -> text(loss, "consumer_group_id")),
                        column("CAUSE", loss -> text(loss, "cause")),
                        column("RECORDS", loss -> text(loss, "records")),
                        column("SINCE", loss -> text(loss, "first_at")),
                        column("OFFSETS", LossCommand::offsets)));
        return 0;
    }

    @Command(
            name = "dismiss",
            description =
                    "Dismiss reports. The history keeps them, and a new loss is reported again.",
            mixinStandardHelpOptions = true)
    int dismiss(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin Selection selection,
            @Option(
                            names = "--cause",
                            paramLabel = "CAUSE",
                            description = "Only this cause, as `loss list` shows it.")
                    @Nullable String cause,
            @Option(names = "--all", description = "Dismiss every report.") boolean all)
            throws InterruptedException {
        if (!all && selection.group == null && selection.topic == null) {
            throw new CommandFailure("No report is selected. Specify --group, --topic or --all.");
        }
        var body = new LinkedHashMap<String, @Nullable Object>();
        body.put("consumer_group_id", selection.group);
        body.put("topic_name", selection.topic);
        body.put("cause", cause);
        body.put("all", all);
        GatewayClient gateway = cluster.gateway();
        JsonNode dismissed =
                gateway.send("POST", gateway.clusterPath() + "/losses:dismiss", body).path("data");
        dismissed.forEach(loss -> output.print(json(loss), "dismissed: " + text(loss, "summary")));
        if (dismissed.isEmpty()) {
            output.note("no report matches");
        }
        return 0;
    }

    /** Empty if the reports are unknown, as for an Apache Kafka cluster. */
    public static Optional<List<JsonNode>> ofGroup(TargetCluster cluster, String group)
            throws InterruptedException {
        try {
            Optional<GatewayClient> gateway = cluster.findGateway();
            return gateway.isEmpty()
                    ? Optional.empty()
                    : Optional.of(read(gateway.get(), group, null));
        } catch (CommandFailure unknown) {
            return Optional.empty();
        }
    }

    private static List<JsonNode> read(
            GatewayClient gateway, @Nullable String group, @Nullable String topic)
            throws InterruptedException {
        var query = new StringJoiner("&", "?", "").setEmptyValue("");
        if (group != null) {
            query.add("group=" + GatewayClient.encoded(group));
        }
        if (topic != null) {
            query.add("topic=" + GatewayClient.encoded(topic));
        }
        return gateway.get("/v3/clusters/local/losses" + query).path("data").valueStream().toList();
    }

    public static String sentence(JsonNode loss) {
        return text(loss, "summary") + " (" + offsets(loss) + ")";
    }

    public static Map<String, Object> json(JsonNode loss) {
        var json = new LinkedHashMap<String, Object>();
        json.put("topic", loss.path("topic_name"));
        json.put("group", loss.path("consumer_group_id"));
        for (String field :
                List.of(
                        "cause",
                        "records",
                        "first_at",
                        "last_at",
                        "partitions",
                        "has_more_partitions")) {
            json.put(field, loss.path(field));
        }
        return json;
    }

    private static String offsets(JsonNode loss) {
        return loss.path("partitions")
                        .valueStream()
                        .map(each ->
                                "partition %s: %s-%s"
                                        .formatted(
                                                text(each, "partition_id"),
                                                text(each, "first_offset"),
                                                text(each, "last_offset")))
                        .collect(Collectors.joining(", "))
                + (loss.path("has_more_partitions").asBoolean(false) ? ", and more" : "");
    }

    /** A group's name can contain control characters, which a terminal would interpret. */
    private static String text(JsonNode node, String field) {
        return node.hasNonNull(field)
                ? node.path(field).asString("").replaceAll("\\p{Cc}", "?")
                : "-";
    }
}
