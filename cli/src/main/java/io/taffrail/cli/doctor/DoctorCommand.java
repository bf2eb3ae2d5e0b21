package io.taffrail.cli.doctor;

import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.doctor.StepResult.Outcome;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.requests.MetadataResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code taffrail doctor}: checks each step from name resolution to a test record, with a remedy
 * for each error.
 */
@Command(
        name = "doctor",
        description =
                "Diagnose connection problems step by step, and suggest a fix for each failure.",
        mixinStandardHelpOptions = true)
public final class DoctorCommand implements Callable<Integer> {

    @Mixin private TargetCluster on = new TargetCluster();
    private final GatewayClient gateway = on.gateway();
    @Mixin private Output as = new Output();

    @Option(
            names = "--write",
            description = "Also produce and consume one record, in a temporary topic.")
    private boolean write;

    private final List<StepResult> findings = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        for (String each : on.brokers().split(",")) {
            examine(new ConnectionSteps(Address.parse(each.strip()), gateway));
        }
        report(ClusterSteps.http(gateway));
        report(ClusterSteps.clock(gateway, Clock.systemUTC().millis()));
        boolean isReachable =
                findings.stream()
                        .noneMatch(each ->
                                each.outcome() == Outcome.WRONG && !each.step().equals("http"));
        if (!write) {
            report(
                    StepResult.skipped(
                            "record", "skipped; use --write to produce and consume a test record"));
        } else if (!isReachable) {
            report(StepResult.skipped("record", "skipped because of the failures above"));
        } else {
            try (Admin admin = on.admin()) {
                report(RoundTripCheck.run(admin, on.properties()));
            }
        }
        return findings.stream().anyMatch(each -> each.outcome() == Outcome.WRONG) ? 1 : 0;
    }

    /** A step runs only if the previous one succeeded. */
    private void examine(ConnectionSteps connection) throws InterruptedException {
        boolean isReached =
                report(connection.name())
                        && report(connection.port())
                        && report(connection.protocol());
        if (isReached && connection.needsSecureClient()) {
            try (Admin admin = on.admin()) {
                report(ConnectionSteps.authenticate(admin));
            }
            return;
        }
        boolean hasMetadata = isReached && report(connection.fetchMetadata());
        MetadataResponse metadata = connection.metadata();
        if (!hasMetadata || metadata == null) {
            return;
        }
        connection.listeners().forEach(this::report);
        report(ClusterSteps.controller(connection.peer()));
        report(ClusterSteps.brokers(connection.peer()));
        report(ClusterSteps.partitions(metadata));
    }

    private boolean report(StepResult finding) {
        findings.add(finding);
        as.print(
                Output.object(
                        "step",
                        finding.step(),
                        "outcome",
                        finding.outcome().name().toLowerCase(Locale.ROOT),
                        "text",
                        finding.text(),
                        "remedy",
                        finding.remedy()),
                "%s %s: %s".formatted(finding.outcome().sign(), finding.step(), finding.text()));
        if (finding.remedy() != null) {
            as.note("    → " + finding.remedy());
        }
        return finding.outcome() == Outcome.OK;
    }
}
