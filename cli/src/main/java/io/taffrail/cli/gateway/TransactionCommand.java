package io.taffrail.cli.gateway;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail transaction list|describe|abort}. */
@Command(name = "transaction", description = "List, describe and abort transactions.")
public final class TransactionCommand {

    @Command(
            name = "list",
            description =
                    "List the latest transaction of each transactional id, or the open"
                            + " transactions in a topic.",
            mixinStandardHelpOptions = true)
    int list(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Option(
                            names = "--state",
                            paramLabel = "STATE",
                            description =
                                    "Filter by state: open, ongoing, prepare_commit,"
                                            + " prepare_abort, complete_commit, complete_abort"
                                            + " or empty.")
                    @Nullable String state,
            @Option(
                            names = "--older-than",
                            paramLabel = "DURATION",
                            description =
                                    "Only transactions that have been open for longer than"
                                            + " this, such as 10m.")
                    @Nullable String olderThan,
            @Option(
                            names = "--id",
                            paramLabel = "REGEX",
                            description =
                                    "Only transactional ids that match this regular expression in full.")
                    @Nullable String id,
            @Option(
                            names = "--topic",
                            paramLabel = "TOPIC",
                            description =
                                    "List the open transactions in this topic,"
                                            + " including hanging ones that no coordinator"
                                            + " tracks.")
                    @Nullable String topic)
            throws InterruptedException {
        GatewayClient gateway = cluster.gateway();
        if (topic != null) {
            if (state != null || olderThan != null || id != null) {
                throw new CommandFailure(
                        "--topic cannot be combined with --state, --older-than or --id.");
            }
            return listOpen(gateway, output, topic);
        }
        Map<String, String> query = new LinkedHashMap<>();
        put(query, "state", state);
        put(query, "older_than", olderThan);
        put(query, "id", id);
        List<JsonNode> found = new ArrayList<>();
        gateway.get(gateway.clusterPath() + "/transactions" + text(query))
                .path("data")
                .forEach(found::add);
        output.list(
                found,
                TransactionCommand::json,
                List.of(
                        column("ID", each -> each.path("transactional_id").asString("")),
                        column("STATE", each -> state(each)),
                        column("AGE", each -> age(each)),
                        column("PRODUCER", each -> each.path("producer_id").asString("-")),
                        column("PARTITIONS", each -> orDash(each.path("partitions_count")))));
        return 0;
    }

    private static void put(Map<String, String> query, String name, @Nullable String value) {
        if (value != null) {
            query.put(name, value);
        }
    }

    private static String text(Map<String, String> query) {
        var text = new StringBuilder();
        query.forEach((name, value) ->
                text.append(text.isEmpty() ? '?' : '&')
                        .append(name)
                        .append('=')
                        .append(GatewayClient.encoded(value)));
        return text.toString();
    }

    private static String state(JsonNode transaction) {
        return transaction.path("state").asString("").toLowerCase(Locale.ROOT);
    }

    private static String orDash(JsonNode value) {
        return value.isNull() || value.isMissingNode() ? "-" : value.asString();
    }

    /** The age, such as 3m12s, or a dash if the transaction is not open. */
    private static String age(JsonNode transaction) {
        JsonNode ageMs = transaction.path("age_ms");
        return ageMs.isNumber()
                ? Duration.ofSeconds(ageMs.asLong() / 1_000)
                        .toString()
                        .substring("PT".length())
                        .toLowerCase(Locale.ROOT)
                : "-";
    }

    private static Map<String, @Nullable Object> json(JsonNode transaction) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("id", transaction.path("transactional_id").asString(""));
        json.put("state", state(transaction));
        for (String name :
                List.of(
                        "producer_id",
                        "producer_epoch",
                        "started_at",
                        "age_ms",
                        "timeout_ms",
                        "partitions_count")) {
            JsonNode value = transaction.path(name);
            json.put(name, value.isNull() || value.isMissingNode() ? null : value);
        }
        return json;
    }

    private static int listOpen(GatewayClient gateway, Output output, String topic)
            throws InterruptedException {
        List<JsonNode> found = new ArrayList<>();
        gateway.get(
                        gateway.clusterPath()
                                + "/topics/"
                                + GatewayClient.encoded(topic)
                                + "/partitions/-/transactions")
                .path("data")
                .forEach(found::add);
        output.list(
                found,
                TransactionCommand::openJson,
                List.of(
                        column("PARTITION", each -> each.path("partition_id").asString("")),
                        column("START", each -> each.path("start_offset").asString("")),
                        column("LAST RECORD", each -> each.path("last_record_at").asString("")),
                        column("PRODUCER", each -> each.path("producer_id").asString("")),
                        column(
                                "ID",
                                each ->
                                        each.path("is_hanging").asBoolean(false)
                                                ? "none (hanging)"
                                                : orDash(each.path("transactional_id")))));
        return 0;
    }

    private static Map<String, @Nullable Object> openJson(JsonNode open) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("topic", open.path("topic_name").asString(""));
        json.put("partition", open.path("partition_id").asInt(0));
        json.put("start_offset", open.path("start_offset").asLong(0));
        json.put("last_record_at", open.path("last_record_at").asString(""));
        json.put("producer_id", open.path("producer_id").asLong(0));
        json.put("id", open.path("transactional_id").asString(null));
        json.put("hanging", open.path("is_hanging").asBoolean(false));
        return json;
    }

    @Command(
            name = "describe",
            description = "Show a transaction's producer, state, age, timeout and partitions.",
            mixinStandardHelpOptions = true)
    int describe(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "ID", description = "The transactional id.") String id)
            throws InterruptedException {
        GatewayClient gateway = cluster.gateway();
        JsonNode found = gateway.get(pathOf(gateway, id));
        List<JsonNode> partitions = new ArrayList<>();
        found.path("partitions").forEach(partitions::add);
        if (output.isJson()) {
            Map<String, @Nullable Object> json = json(found);
            json.put("partitions", partitions);
            Output.json(json);
            return 0;
        }
        var head = new LinkedHashMap<String, Object>();
        head.put("id", id);
        head.put("state", state(found));
        head.put(
                "producer",
                found.path("producer_id").asString("")
                        + ", epoch "
                        + orDash(found.path("producer_epoch")));
        head.put("age", age(found));
        head.put(
                "timeout", Duration.ofMillis(found.path("timeout_ms").asLong(0)).toSeconds() + "s");
        Output.lines(head);
        Output.tableOf(
                partitions,
                List.of(
                        column("TOPIC", each -> each.path("topic_name").asString("")),
                        column("PARTITION", each -> each.path("partition_id").asString("")),
                        column("START", each -> orDash(each.path("start_offset"))),
                        column("HELD BACK", each -> orDash(each.path("records_held_back")))));
        return 0;
    }

    private static String pathOf(GatewayClient gateway, String id) throws InterruptedException {
        return gateway.clusterPath() + "/transactions/" + GatewayClient.encoded(id);
    }

    @Command(
            name = "abort",
            description =
                    "Abort the open transaction of a transactional id, or a hanging"
                            + " transaction in a partition.",
            mixinStandardHelpOptions = true)
    int abort(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "ID", arity = "0..1", description = "The transactional id.")
                    @Nullable String id,
            @Option(
                            names = "--topic",
                            paramLabel = "TOPIC",
                            description = "The topic of a hanging transaction.")
                    @Nullable String topic,
            @Option(
                            names = {"-p", "--partition"},
                            paramLabel = "N",
                            description = "The partition of a hanging transaction.")
                    @Nullable Integer partition,
            @Option(
                            names = "--producer",
                            paramLabel = "ID",
                            description = "The producer id of a hanging transaction.")
                    @Nullable Long producer,
            @Mixin DryRunOptions planned)
            throws InterruptedException {
        boolean dryRun = planned.isDryRun();
        GatewayClient gateway = cluster.gateway();
        boolean isHanging = topic != null && partition != null && producer != null;
        boolean isNamed = id != null && topic == null && partition == null && producer == null;
        if (!isHanging && !isNamed || isHanging && id != null) {
            throw new CommandFailure(
                    "Specify a transactional id, or --topic, --partition and"
                            + " --producer for a hanging transaction. `taffrail transaction list"
                            + " --topic TOPIC` shows these values.");
        }
        String what =
                isHanging
                        ? "the transaction of producer "
                                + producer
                                + " in "
                                + topic
                                + "-"
                                + partition
                        : "the transaction of " + id;
        gateway.send(
                planned,
                "DELETE",
                isHanging
                        ? "topics/%s/partitions/%d/transactions/%d"
                                .formatted(
                                        GatewayClient.encoded(String.valueOf(topic)),
                                        partition,
                                        producer)
                        : "transactions/" + GatewayClient.encoded(String.valueOf(id)),
                null);
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("id", id);
        json.put("topic", topic);
        json.put("partition", partition);
        json.put("producer_id", producer);
        json.put("dry_run", dryRun);
        output.print(planned.json(json), (dryRun ? "would abort " : "aborted ") + what);
        return 0;
    }
}
