package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code taffrail cluster health}: the cluster's state as a summary and an exit status. */
@Command(
        name = "health",
        description = "Show the cluster's health. Exits with status 1 if there is a problem.",
        mixinStandardHelpOptions = true)
public final class HealthCommand implements Callable<Integer> {

    private static final String OK = "ok";
    private static final String BAD = "bad";

    @Mixin private TargetCluster cluster = new TargetCluster();
    private final GatewayClient gateway = cluster.gateway();
    @Mixin private Output output = new Output();

    @Option(
            names = "--only-bad",
            description =
                    "Ignore warnings, such as a broker that is down. Exit with status"
                            + " 1 only if reads, writes or metadata changes are unavailable.")
    private boolean onlyBad;

    @Override
    public Integer call() throws InterruptedException {
        JsonNode health = gateway.get("/ui/v1/overview").path("health");
        String level = health.path("level").asString(BAD);
        List<String> sentences = new ArrayList<>();
        health.path("sentences").forEach(each -> sentences.add(each.asString("")));
        JsonNode tolerance = faultTolerance();
        Map<String, @Nullable Object> json = Output.object("level", level, "sentences", sentences);
        if (tolerance != null) {
            json.put("survives_node_loss", tolerance.path("survives_node_loss"));
            json.put("risks", tolerance.path("risks"));
        }
        output.print(json, level + ": " + String.join("; ", sentences));
        output.note(
                "survives the loss of a node: "
                        + (tolerance == null
                                ? "unknown"
                                : tolerance.path("risks").isEmpty() ? "yes" : "no"));
        if (tolerance != null) {
            for (JsonNode risk : tolerance.path("risks")) {
                output.note(
                        "  "
                                + risk.path("problem").asString()
                                + ": "
                                + risk.path("remedy").asString());
            }
        }
        boolean isHealthy = level.equals(OK) || (onlyBad && !level.equals(BAD));
        return isHealthy ? 0 : 1;
    }

    /** Null if the gateway cannot determine it. */
    private @Nullable JsonNode faultTolerance() throws InterruptedException {
        try {
            return gateway.get("/v3/clusters/local/fault-tolerance");
        } catch (CommandFailure e) {
            return null;
        }
    }
}
