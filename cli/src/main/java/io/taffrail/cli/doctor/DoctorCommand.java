package io.taffrail.cli.doctor;

import io.taffrail.cli.backup.TargetOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.StorageSettings;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.doctor.StepResult.Outcome;
import io.taffrail.copy.backup.Backup;
import io.taffrail.copy.backup.BackupOptions;
import io.taffrail.copy.backup.Repository;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.SocketConnections;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.objectstore.ObjectStore;
import io.taffrail.objectstore.StoreException;
import io.taffrail.objectstore.StoreLocation;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;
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

    private static final long STORE_TIMEOUT_MS = 5_000;

    @Mixin private TargetCluster cluster = new TargetCluster();
    private final GatewayClient gateway = cluster.gateway();
    @Mixin private Output output = new Output();

    @Option(
            names = "--write",
            description = "Also produce and consume one record, in a temporary topic.")
    private boolean write;

    @Option(
            names = "--backup",
            paramLabel = "TARGET",
            description = "Also check that this cluster can be backed up to the target.")
    private @Nullable String backupTarget;

    @Mixin private TargetOptions backupOptions = new TargetOptions();

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description =
                    "A taffrail.storage.* setting of the brokers, to check their object store (default: its variable, such as $TAFFRAIL_STORAGE_URL).")
    private Map<String, String> storage = new LinkedHashMap<>();

    private final List<StepResult> findings = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        var storageSettings = new StorageSettings(storage, System.getenv());
        for (String each : cluster.brokers().split(",")) {
            examine(new ConnectionSteps(Address.parse(each.strip()), gateway));
        }
        boolean hasGateway = report(ClusterSteps.http(gateway));
        report(ClusterSteps.clock(gateway, Clock.systemUTC().millis()));
        if (hasGateway) {
            HeapCheck.run(gateway).forEach(this::report);
        }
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
            try (Admin admin = cluster.admin()) {
                report(RoundTripCheck.run(admin, cluster.properties()));
            }
        }
        checkStorage(storageSettings).ifPresent(this::report);
        if (backupTarget != null) {
            report(checkBackup(backupTarget));
        }
        return findings.stream().anyMatch(each -> each.outcome() == Outcome.WRONG) ? 1 : 0;
    }

    /** Empty if no store is configured. */
    private static Optional<StepResult> checkStorage(StorageSettings settings) {
        try {
            StoreLocation location = settings.location();
            if (location == null) {
                return Optional.empty();
            }
            try (ObjectStore store = location.open()) {
                new Repository(store, Run.inRealTime(Limits.of(1, STORE_TIMEOUT_MS, 0)))
                        .checkAccess();
                return Optional.of(
                        StepResult.ok(
                                "storage",
                                "objects in "
                                        + store.url()
                                        + " can be written, read, listed and deleted"));
            }
        } catch (StoreException | CopyException e) {
            return Optional.of(
                    StepResult.failed(
                            "storage",
                            String.valueOf(e.getMessage()),
                            "See docs/guides/tiered-storage.md."));
        }
    }

    private StepResult checkBackup(String target) {
        Run run = Run.inRealTime(Limits.of(1, STORE_TIMEOUT_MS, 0));
        try (ObjectStore store = backupOptions.open(target);
                Connections connections = new SocketConnections(cluster.properties())) {
            var repository = new Repository(store, run);
            repository.checkAccess();
            new Backup(
                            connections,
                            repository,
                            backupOptions.secrets(),
                            BackupOptions.of(true),
                            run)
                    .plan();
            return StepResult.ok(
                    "backup",
                    "the cluster can be read, and objects in "
                            + store.url()
                            + " can be written, read, listed and deleted");
        } catch (CopyException e) {
            return StepResult.failed(
                    "backup", String.valueOf(e.getMessage()), "See docs/guides/backup.md.");
        }
    }

    /** A step runs only if the previous one succeeded. */
    private void examine(ConnectionSteps connection) throws InterruptedException {
        boolean isReached =
                report(connection.name())
                        && report(connection.port())
                        && report(connection.protocol());
        if (isReached && connection.needsSecureClient()) {
            try (Admin admin = cluster.admin()) {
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
        output.print(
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
            output.note("    → " + finding.remedy());
        }
        return finding.outcome() == Outcome.OK;
    }
}
