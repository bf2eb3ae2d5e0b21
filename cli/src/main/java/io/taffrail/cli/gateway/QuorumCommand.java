package io.taffrail.cli.gateway;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail controller list|add|remove|replace}. */
@Command(
        name = "controller",
        description =
                "List and change the voters of the controller quorum. Without a subcommand, `taffrail controller [--config FILE]` runs a controller.")
public final class QuorumCommand {

    private static final String PEER = "ID@HOST:PORT";
    private static final String PEER_DESCRIPTION =
            "The new controller, as in taffrail.controller.peers. It must be running with an empty data directory.";

    private record Peer(int id, String host, int port) {

        static Peer parse(String text) {
            Matcher parts = Pattern.compile("(\\d{1,9})@(.+):(\\d{1,5})").matcher(text);
            if (!parts.matches()) {
                throw new CommandFailure(
                        "'"
                                + text
                                + "' is not a controller. Use ID@HOST:PORT, such as 4@controller-4:9094.");
            }
            return new Peer(
                    Integer.parseInt(parts.group(1)),
                    parts.group(2),
                    Integer.parseInt(parts.group(3)));
        }
    }

    @Command(
            name = "list",
            description = "List the voters, and how many log entries each lacks.",
            mixinStandardHelpOptions = true)
    int list(@Mixin TargetCluster cluster, @Mixin Output output) throws InterruptedException {
        List<JsonNode> voters = voters(cluster.gateway());
        output.list(
                voters,
                each -> each,
                List.of(
                        column("CONTROLLER", each -> each.path("controller_id").asString()),
                        column(
                                "ROLE",
                                each -> each.path("is_leader").asBoolean() ? "leader" : "follower"),
                        column("ADDRESS", each -> address(each)),
                        column(
                                "LAG",
                                each ->
                                        each.hasNonNull("lag")
                                                ? each.path("lag").asString()
                                                : "unknown")));
        return 0;
    }

    @Command(
            name = "add",
            description = "Add a controller to the quorum once it has caught up.",
            mixinStandardHelpOptions = true)
    int add(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Parameters(paramLabel = PEER, description = PEER_DESCRIPTION) String peer)
            throws InterruptedException {
        Peer added = Peer.parse(peer);
        add(cluster.gateway(), added, false);
        output.print(Map.of("added", added.id), "controller " + added.id + " is a voter");
        return 0;
    }

    @Command(
            name = "remove",
            description =
                    "Remove a controller from the quorum, unless the others would lack a live majority.",
            mixinStandardHelpOptions = true)
    int remove(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin DryRunOptions planned,
            @Parameters(paramLabel = "ID", description = "The controller id.") int id)
            throws InterruptedException {
        cluster.gateway().send(planned, "DELETE", "quorum/voters/" + id, null);
        output.print(
                planned.json(Map.of("removed", id, "dry_run", planned.isDryRun())),
                (planned.isDryRun() ? "would remove" : "removed") + " controller " + id);
        return 0;
    }

    @Command(
            name = "replace",
            description = "Add a controller, and then remove another.",
            mixinStandardHelpOptions = true)
    int replace(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin DryRunOptions planned,
            @Parameters(index = "0", paramLabel = "ID", description = "The controller to remove.")
                    int id,
            @Parameters(index = "1", paramLabel = PEER, description = PEER_DESCRIPTION) String peer)
            throws InterruptedException {
        GatewayClient gateway = cluster.gateway();
        Peer added = Peer.parse(peer);
        if (added.id == id) {
            throw new CommandFailure(
                    "A replacement needs a new id. To replace only the disk of controller "
                            + id
                            + ", start it with an empty data directory.");
        }
        JsonNode old =
                voter(gateway, id)
                        .orElseThrow(() ->
                                new CommandFailure(
                                        "Controller "
                                                + id
                                                + " is not a voter. See `taffrail controller list`."));
        boolean isApplied =
                planned.confirm(
                        Plan.of(
                                "replace_voter",
                                "controller_id",
                                id,
                                "address",
                                address(old),
                                "replacement",
                                peer));
        add(gateway, added, !isApplied);
        if (isApplied) {
            gateway.send("DELETE", gateway.clusterPath() + "/quorum/voters/" + id, null);
        }
        output.print(
                planned.json(Map.of("removed", id, "added", added.id, "dry_run", !isApplied)),
                "%s controller %d with controller %d"
                        .formatted(isApplied ? "replaced" : "would replace", id, added.id));
        return 0;
    }

    /** Adding a voter again changes nothing, so that an interrupted command can be repeated. */
    private static void add(GatewayClient gateway, Peer peer, boolean dryRun)
            throws InterruptedException {
        Optional<String> present = voter(gateway, peer.id).map(QuorumCommand::address);
        if (present.isPresent() && !present.get().equals(peer.host + ":" + peer.port)) {
            throw new CommandFailure(
                    "Controller %d is already a voter at %s. Give the new controller another id."
                            .formatted(peer.id, present.get()));
        }
        if (present.isEmpty() && !dryRun) {
            gateway.send(
                    "POST",
                    gateway.clusterPath() + "/quorum/voters",
                    Map.of("controller_id", peer.id, "host", peer.host, "port", peer.port));
        }
    }

    private static List<JsonNode> voters(GatewayClient gateway) throws InterruptedException {
        return gateway.get(gateway.clusterPath() + "/quorum").path("voters").valueStream().toList();
    }

    private static Optional<JsonNode> voter(GatewayClient gateway, int id)
            throws InterruptedException {
        return voters(gateway).stream()
                .filter(each -> each.path("controller_id").asInt() == id)
                .findFirst();
    }

    private static String address(JsonNode voter) {
        return Objects.requireNonNullElse(InfoCommand.address(voter), "-");
    }
}
