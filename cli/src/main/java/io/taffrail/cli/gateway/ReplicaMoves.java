package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.command.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/**
 * Starts a rebalance or a decommission, shows its plan and follows it. Mixed into both commands.
 */
final class ReplicaMoves {

    private static final Duration POLL = Duration.ofSeconds(1);

    /** Consecutive polls that may fail while a gateway or the active controller changes. */
    private static final int FAILURES_MAX = 30;

    @Mixin final TargetCluster cluster = new TargetCluster();
    @Mixin final Output output = new Output();
    @Mixin final DryRunOptions planned = new DryRunOptions();

    @Option(
            names = "--throttle",
            paramLabel = "RATE",
            description =
                    "The bytes per second that each broker may copy, such as 20MB. It also applies to a rebalance in progress and to later ones (default: the cluster's setting, initially 50MB).")
    private @Nullable String throttle;

    @Option(names = "--no-wait", description = "Return once the moves have started.")
    private boolean isDetached;

    private final List<GatewayClient> gateways = new ArrayList<>();
    private String clusterPath = "";

    /** In bytes per second. */
    @Nullable Long throttle() {
        if (throttle == null) {
            return null;
        }
        Long bytes = Units.bytes(throttle.replaceFirst("(?i)/s$", ""));
        if (bytes == null || bytes < 1) {
            throw new CommandFailure(
                    "--throttle "
                            + throttle
                            + " is not a positive rate. Use a value such as 500KB, 20MB or 1GB.");
        }
        return bytes;
    }

    /**
     * @param mayStart given the progress of a running rebalance, whether to start without waiting
     *     for it
     * @param isDone given the progress, whether the operation is complete
     * @return whether it waited for completion
     */
    boolean run(
            String path,
            @Nullable Object body,
            Predicate<JsonNode> mayStart,
            Predicate<JsonNode> isDone)
            throws InterruptedException {
        GatewayClient gateway = cluster.gateway();
        Long rate = throttle();
        if (!planned.isDryRun()) {
            findGateways(gateway);
            if (rate != null) {
                gateway.send(
                        "PUT",
                        gateway.clusterPath()
                                + "/broker-configs/rebalance.throttle.bytes.per.second",
                        Map.of("value", rate.toString()));
            }
            Predicate<JsonNode> isTurn = mayStart.or(now -> !isInProgress(now));
            if (!isDetached && !isTurn.test(progress())) {
                System.err.println("waiting for the rebalance in progress");
                follow(isTurn);
            }
        }
        JsonNode plan =
                (gateways.isEmpty() ? gateway : gateways.getFirst())
                        .send(planned, "POST", path, body);
        if (output.isJson()) {
            Output.json(plan);
        } else {
            print(plan);
        }
        if (planned.isDryRun() || isDetached) {
            return false;
        }
        follow(isDone);
        requireApplied(plan);
        return true;
    }

    /** A cancelled rebalance also ends, but leaves replicas that differ from the plan. */
    private void requireApplied(JsonNode plan) throws InterruptedException {
        for (JsonNode broker : plan.path("brokers")) {
            String id = broker.path("broker_id").asString();
            if (broker.path("after").path("replicas").asInt()
                    <= broker.path("before").path("replicas").asInt()) {
                continue;
            }
            Set<String> present =
                    get("/brokers/" + id + "/partition-replicas")
                            .path("data")
                            .valueStream()
                            .map(ReplicaMoves::partition)
                            .collect(Collectors.toSet());
            for (JsonNode move : plan.path("moves")) {
                if (move.path("after").valueStream().anyMatch(each -> each.asString().equals(id))
                        && !present.contains(partition(move))
                        && gateways.getFirst()
                                .find(clusterPath + "/topics/" + move.path("topic_name").asString())
                                .isPresent()) {
                    throw new CommandFailure(
                            "The rebalance ended, but partition %s is not on broker %s. It was cancelled, or the topic was recreated. Run the command again to continue."
                                    .formatted(partition(move), id));
                }
            }
        }
    }

    private static String partition(JsonNode resource) {
        return resource.path("topic_name").asString() + "-" + resource.path("partition_id").asInt();
    }

    void report(String result) {
        output.note(result);
    }

    static boolean isInProgress(JsonNode progress) {
        return progress.path("is_in_progress").asBoolean(false);
    }

    /**
     * Finds fallback gateways, because the current one may be part of the node that is
     * decommissioned.
     */
    private void findGateways(GatewayClient first) throws InterruptedException {
        gateways.add(first);
        String scheme = first.url().startsWith("https") ? "https:" : "http:";
        for (JsonNode other : first.get("/ui/v1/nodes").path("gateways")) {
            if (other.hasNonNull("httpUrl")) {
                gateways.add(
                        GatewayClient.at(
                                other.path("httpUrl").asString().replaceFirst("^https?:", scheme)));
            }
        }
        clusterPath = first.clusterPath();
    }

    private JsonNode progress() throws InterruptedException {
        return get("/rebalance");
    }

    /** A resource below the cluster's path, from any gateway. */
    JsonNode get(String path) throws InterruptedException {
        for (int failures = 0; ; failures++) {
            try {
                return gateways.getFirst().get(clusterPath + path);
            } catch (CommandFailure e) {
                if (failures == FAILURES_MAX) {
                    throw new CommandFailure(
                            e.getMessage()
                                    + " The cluster continues without this command; check `taffrail cluster rebalance --status`.");
                }
                Collections.rotate(gateways, -1);
                LockSupport.parkNanos(POLL.toNanos());
            }
        }
    }

    private void follow(Predicate<JsonNode> isDone) throws InterruptedException {
        String shown = "";
        for (JsonNode now = progress(); !isDone.test(now); now = progress()) {
            String line = describe(now);
            if (!line.equals(shown)) {
                System.err.println(line);
                shown = line;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    static String describe(JsonNode progress) {
        JsonNode leaving = progress.path("decommissioning_broker_ids");
        JsonNode down = progress.path("waiting_for_broker_ids");
        if (!isInProgress(progress)) {
            return leaving.isEmpty()
                    ? "no rebalance is in progress"
                    : "waiting for the controller to unregister brokers "
                            + leaving
                            + "; the nodes' logs explain any delay";
        }
        return "%d partitions and %s left%s%s"
                .formatted(
                        progress.path("partitions_remaining").asInt(),
                        progress.hasNonNull("bytes_remaining")
                                ? BrokerCommand.megabytes(progress.path("bytes_remaining").asLong())
                                : "an unknown size",
                        progress.hasNonNull("seconds_remaining")
                                ? ", about " + time(progress.path("seconds_remaining").asLong())
                                : "",
                        down.isEmpty()
                                ? ""
                                : "; waiting for brokers "
                                        + down
                                        + ", which are down: start or decommission them, or run `taffrail cluster rebalance --cancel`");
    }

    private static String time(long seconds) {
        return seconds < 120
                ? seconds + " s"
                : seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }

    private void print(JsonNode plan) {
        JsonNode moves = plan.path("moves");
        if (moves.isEmpty()) {
            System.out.println("no replicas need to move");
        } else {
            Output.table(
                    List.of("BROKER", "REPLICAS", "LEADERS", "DATA"),
                    plan.path("brokers")
                            .valueStream()
                            .map(each ->
                                    List.of(
                                            each.path("broker_id").asString(),
                                            change(each, "replicas", Long::toString),
                                            change(each, "leaders", Long::toString),
                                            change(each, "bytes", BrokerCommand::megabytes)))
                            .toList());
            System.out.printf(
                    "%s %d partitions: %s to copy at %s/s per broker, at least %s%n",
                    planned.isDryRun() ? "would move" : "moving",
                    moves.size(),
                    BrokerCommand.megabytes(plan.path("bytes").asLong()),
                    BrokerCommand.megabytes(plan.path("throttle_bytes_per_second").asLong()),
                    time(plan.path("estimated_seconds").asLong()));
        }
        plan.path("configs")
                .forEachEntry((name, value) ->
                        System.out.printf(
                                "%s %s=%s%n",
                                planned.isDryRun() ? "would set" : "setting",
                                name,
                                value.asString()));
        plan.path("warnings").forEach(each -> System.err.println("warning: " + each.asString()));
    }

    private static String change(JsonNode broker, String field, LongFunction<String> format) {
        return format.apply(broker.path("before").path(field).asLong())
                + " -> "
                + format.apply(broker.path("after").path(field).asLong());
    }
}
