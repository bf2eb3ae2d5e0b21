package io.taffrail.cli.gateway;

import io.taffrail.certificate.NodeCertificate;
import io.taffrail.cli.command.CommandConfig;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.plan.Times;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/**
 * {@code taffrail cluster invite}: a short-lived API key, with the fingerprint of the gateway's
 * certificate.
 */
@Command(
        name = "invite",
        description =
                "Create an invitation with which one node can join a secured cluster. Until it is used or expires, it has your permissions.",
        mixinStandardHelpOptions = true)
public final class InviteCommand implements Callable<Integer> {

    private static final Duration LIFETIME_MAX = Duration.ofDays(1);

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private Output output = new Output();

    @Option(
            names = "--expires",
            paramLabel = "DURATION",
            defaultValue = "15m",
            description =
                    "How long the invitation is valid, up to 24h (default: ${DEFAULT-VALUE}).")
    private String expires = "15m";

    @Override
    public Integer call() throws InterruptedException {
        long lifetimeMs = Times.durationMs(expires);
        if (lifetimeMs > LIFETIME_MAX.toMillis()) {
            throw new CommandFailure(
                    "--expires "
                            + expires
                            + " exceeds the limit of 24h. Create the invitation when you need it.");
        }
        if (CommandConfig.current().user().isEmpty() && !CommandConfig.current().hasCertificate()) {
            throw new CommandFailure(
                    "An invitation needs a super user's password or certificate in --command-config. An open cluster needs no invitation.");
        }
        GatewayClient gateway = cluster.gateway();
        String fingerprint = gateway.certificate().map(NodeCertificate::fingerprint).orElse("");
        Instant end =
                Clock.systemUTC().instant().plusMillis(lifetimeMs).truncatedTo(ChronoUnit.SECONDS);
        JsonNode key =
                gateway.send(
                        "POST",
                        gateway.clusterPath() + "/api-keys",
                        Map.of("label", "invitation", "expires_at", end.toString()));
        String invitation =
                String.join(
                        ":", key.path("id").asString(), fingerprint, key.path("key").asString());
        output.print(
                Map.of("invitation", invitation, "expires_at", end.toString()),
                "Run this on the new machine before %s, with an address of the same node:%n  taffrail up --join %s --invitation %s"
                        .formatted(end, gateway.url(), invitation));
        return 0;
    }
}
