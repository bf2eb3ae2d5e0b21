package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail broker list|drain|decommission}. */
@Command(
        name = "broker",
        description =
                "List, drain and decommission brokers. Without a subcommand, `taffrail broker [--config FILE]` runs a broker.")
public final class BrokerCommand {

    @Command(
            name = "list",
            description =
                    "List brokers with their state, leader and replica counts, and disk usage.",
            mixinStandardHelpOptions = true)
    int list(@Mixin TargetCluster cluster, @Mixin Output output) throws InterruptedException {
        GatewayClient gateway = cluster.gateway();
        List<Map<String, @Nullable Object>> brokers = new ArrayList<>();
        gateway.get("/ui/v1/nodes")
                .path("brokers")
                .properties()
                .forEach(each -> brokers.add(broker(each.getKey(), each.getValue())));
        if (output.isJson()) {
            Output.jsonLines(brokers);
            return 0;
        }
        Output.table(
                List.of("BROKER", "STATE", "KAFKA", "RACK", "LEADS", "REPLICAS", "DISK"),
                brokers.stream().map(BrokerCommand::row).toList());
        return 0;
    }

    private static Map<String, @Nullable Object> broker(String id, JsonNode broker) {
        long usedBytes = 0;
        for (JsonNode disk : broker.path("disks")) {
            usedBytes += disk.path("logBytes").asLong(0);
        }
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("broker", Integer.valueOf(id));
        json.put("state", broker.path("state").asString(""));
        json.put("kafka", InfoCommand.address(broker));
        json.put("rack", broker.path("rack").asString(null));
        json.put("leaders", broker.path("leaders").asInt(0));
        json.put("replicas", broker.path("replicas").asInt(0));
        json.put("log_bytes", usedBytes);
        return json;
    }

    private static List<String> row(Map<String, @Nullable Object> broker) {
        List<String> cells = new ArrayList<>();
        broker.forEach((name, value) -> {
            boolean isSize = name.equals("log_bytes") && value instanceof Long;
            cells.add(value == null ? "-" : isSize ? megabytes((Long) value) : value.toString());
        });
        return cells;
    }

    static String megabytes(long bytes) {
        return "%.1f MB".formatted(bytes / 1e6);
    }

    @Command(
            name = "drain",
            description =
                    "Move partition leadership off a broker until the drain is ended with --end.",
            mixinStandardHelpOptions = true)
    int drain(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "BROKER", description = "The broker id.") int id,
            @Option(
                            names = "--end",
                            description =
                                    "End the drain, so that the broker can become a leader again.")
                    boolean end,
            @Mixin DryRunOptions planned)
            throws InterruptedException {
        boolean dryRun = planned.isDryRun();
        GatewayClient gateway = cluster.gateway();
        String path = gateway.clusterPath() + "/brokers/" + id + "/drain";
        JsonNode before = gateway.get(path);
        gateway.send(planned, end ? "DELETE" : "POST", "brokers/" + id + "/drain", null);
        JsonNode now = dryRun ? before : gateway.get(path);
        int ledBefore = before.path("leaders_count").asInt(0);
        int ledNow = now.path("leaders_count").asInt(0);
        var json = new LinkedHashMap<String, Object>();
        json.put("broker", id);
        json.put("draining", now.path("is_draining").asBoolean(false));
        json.put("drained", now.path("is_drained").asBoolean(false));
        json.put("leaders_before", ledBefore);
        json.put("leaders", ledNow);
        json.put("replicas", now.path("replicas_count").asInt(0));
        json.put("dry_run", dryRun);
        output.print(planned.json(json), sentence(id, end, dryRun, ledBefore, ledNow));
        return 0;
    }

    @Command(
            name = "decommission",
            description =
                    "Move all replicas off a broker and unregister it; the broker then exits. A node of `taffrail up` also leaves the controller quorum.",
            mixinStandardHelpOptions = true)
    int decommission(
            @Mixin ReplicaMoves moves,
            @Option(
                            names = "--reduce-replicas",
                            description =
                                    "Reduce replication factors that exceed the number of remaining brokers.")
                    boolean reducesReplicas,
            @Parameters(paramLabel = "BROKER", description = "The broker id.") int id)
            throws InterruptedException {
        if (moves.run(
                "brokers/"
                        + id
                        + "/decommission"
                        + (reducesReplicas ? "?reduce_replicas=true" : ""),
                null,
                progress -> lists(progress.path("waiting_for_broker_ids"), id),
                progress -> !lists(progress.path("decommissioning_broker_ids"), id))) {
            if (moves.get("/brokers/-/drain")
                    .path("data")
                    .valueStream()
                    .anyMatch(each -> each.path("broker_id").asInt() == id)) {
                throw new CommandFailure(
                        "Broker "
                                + id
                                + " is still registered, because its decommission was cancelled.");
            }
            moves.report("broker " + id + " is decommissioned");
        }
        return 0;
    }

    private static boolean lists(JsonNode ids, int id) {
        return ids.valueStream().anyMatch(each -> each.asInt() == id);
    }

    private static String sentence(int id, boolean end, boolean dryRun, int ledBefore, int ledNow) {
        if (end) {
            return "%s the drain of broker %d, which leads %d partitions"
                    .formatted(dryRun ? "would end" : "ended", id, ledNow);
        }
        if (dryRun) {
            return "would drain broker %d, which leads %d partitions".formatted(id, ledBefore);
        }
        return "broker %d leads %d partitions (previously %d)%s"
                .formatted(
                        id,
                        ledNow,
                        ledBefore,
                        ledNow == 0
                                ? ""
                                : ": the remaining partitions have no other in-sync replica");
    }
}
