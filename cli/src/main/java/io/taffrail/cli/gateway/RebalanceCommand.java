package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code taffrail cluster rebalance}. */
@Command(
        name = "rebalance",
        description =
                "Move replicas so that brokers are evenly loaded, and optionally raise the replication factor. The moves continue if the command is interrupted.",
        mixinStandardHelpOptions = true)
public final class RebalanceCommand implements Callable<Integer> {

    @Mixin private ReplicaMoves moves = new ReplicaMoves();

    @Option(
            names = {"-r", "--replication-factor"},
            paramLabel = "N",
            description =
                    "Raise topics with fewer replicas to N, including internal topics. Without --topic, also raise the default for new topics.")
    private @Nullable Integer replicationFactor;

    @Option(
            names = "--min-insync-replicas",
            paramLabel = "N",
            description =
                    "Raise the cluster's min.insync.replicas to N once the new replicas are in sync.")
    private @Nullable Integer minInSync;

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            description = "Move only the replicas of this topic. Repeatable.")
    private @Nullable List<String> topics;

    @Option(names = "--status", description = "Show the progress, and change nothing.")
    private boolean isStatus;

    @Option(
            names = "--cancel",
            description = "Cancel all moves and decommissions that have not completed.")
    private boolean isCancel;

    @Override
    public Integer call() throws InterruptedException {
        var body = new LinkedHashMap<String, @Nullable Object>();
        body.put("replication_factor", replicationFactor);
        body.put("min_insync_replicas", minInSync);
        body.put("topics", topics);
        body.put("throttle_bytes_per_second", moves.throttle());
        if (!isStatus && !isCancel) {
            if (moves.run(
                    "rebalance",
                    body,
                    _ -> false,
                    progress -> !ReplicaMoves.isInProgress(progress))) {
                moves.report("the rebalance is complete");
            }
            return 0;
        }
        if ((isStatus && isCancel) || body.values().stream().anyMatch(Objects::nonNull)) {
            throw new CommandFailure(
                    "--status and --cancel cannot be combined with each other, or with the options of a plan.");
        }
        GatewayClient gateway = moves.cluster.gateway();
        if (isCancel) {
            gateway.send(moves.planned, "DELETE", "rebalance", null);
        }
        JsonNode progress = gateway.get(gateway.clusterPath() + "/rebalance");
        moves.output.print(
                progress,
                isStatus
                        ? ReplicaMoves.describe(progress)
                        : moves.planned.isDryRun()
                                ? "would cancel the rebalance"
                                : "cancelled the rebalance");
        return 0;
    }
}
