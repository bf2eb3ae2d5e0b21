package io.taffrail.cli.backup;

import io.taffrail.backup.Backup;
import io.taffrail.backup.Deletion;
import io.taffrail.backup.Manifest;
import io.taffrail.backup.Repository;
import io.taffrail.backup.Secrets;
import io.taffrail.backup.api.Connections;
import io.taffrail.backup.api.SocketConnections;
import io.taffrail.backup.run.BackupException;
import io.taffrail.backup.run.Run;
import io.taffrail.backup.store.ObjectStore;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.command.Units;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import io.taffrail.plan.Times;
import io.taffrail.text.TextFile;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code taffrail backup create}: creates one backup, or one in each interval. */
@Command(
        name = "create",
        description =
                "Create a backup. It uploads only what the previous one lacks, and continues an interrupted one.")
final class BackupCreateCommand implements Callable<Integer> {

    private static final long RETRY_MS = 60_000;

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private TargetOptions options = new TargetOptions();
    @Mixin private CopyOptions limits = new CopyOptions();
    @Mixin private Output output = new Output();

    @Parameters(paramLabel = "TARGET", description = CopyOptions.TARGET)
    private String target = "";

    @Option(
            names = "--full",
            description = "Upload everything, and share no objects with earlier backups.")
    private boolean isFull;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            description = "Keep running, and create a backup at this interval, such as 1h.")
    private @Nullable String every;

    @Option(
            names = "--keep",
            paramLabel = "DURATION",
            description =
                    "After a success, delete this cluster's backups that are older, such as 7d.")
    private @Nullable String keep;

    @Option(
            names = "--dry-run",
            description = "Show what would be copied, without writing anything.")
    private boolean isDryRun;

    @Override
    public Integer call() {
        long keepMs = keep == null ? -1 : Times.durationMs(keep);
        long everyMs = every == null ? -1 : Times.durationMs(every);
        if (everyMs >= 0 && everyMs < 1_000) {
            throw new CommandFailure("--every " + every + " is too short. Use at least 1s.");
        }
        if (everyMs >= 0) {
            // A retry cannot correct an invalid URL.
            options.open(target).close();
        }
        while (true) {
            Run run = limits.newRun();
            long nextMs = run.stopwatchMs() + everyMs;
            try (Connections connections = new SocketConnections(cluster.properties())) {
                if (isDryRun) {
                    runOnce(connections, run, keepMs);
                    return 0;
                }
                Backup.recordingFailure(connections, run, () -> runOnce(connections, run, keepMs));
            } catch (BackupException e) {
                if (everyMs < 0 || isDryRun) {
                    throw e;
                }
                System.err.println("taffrail: " + e.getMessage());
                nextMs = run.stopwatchMs() + Math.min(everyMs, RETRY_MS);
            }
            if (everyMs < 0) {
                return 0;
            }
            while (run.stopwatchMs() < nextMs) {
                run.sleep(Math.min(1_000, nextMs - run.stopwatchMs()));
            }
        }
    }

    private void runOnce(Connections connections, Run run, long keepMs) {
        Secrets secrets = options.secrets();
        try (ObjectStore store = options.open(target)) {
            var repository = new Repository(store, run);
            var backup = new Backup(connections, repository, secrets, run);
            if (isDryRun) {
                show(backup.plan(isFull));
                return;
            }
            Manifest created = ProgressLine.during(run, () -> backup.create(isFull));
            created.warnings().forEach(TextFile::warn);
            output.print(
                    BackupCommand.json(created),
                    "created backup %s: %s, %s, of which %s were uploaded"
                            .formatted(
                                    created.id(),
                                    Effect.count(created.topics().size(), "topic"),
                                    Units.size(created.sizeBytes()),
                                    Units.size(created.uploadedBytes())));
            if (keepMs >= 0) {
                Deletion.Result deleted =
                        ProgressLine.during(
                                run, () -> new Deletion(repository, run).expire(created, keepMs));
                if (!deleted.backups().isEmpty()) {
                    System.err.println("deleted " + BackupCommand.describe(deleted));
                }
            }
        }
    }

    private void show(Backup.Plan plan) {
        output.print(
                Plan.target(
                        "topics",
                        plan.topics(),
                        "partitions",
                        plan.partitions(),
                        "records",
                        plan.offsets(),
                        "continues",
                        plan.continued(),
                        "dry_run",
                        true),
                "would copy up to %s from %s%s"
                        .formatted(
                                Effect.count(plan.offsets(), "record"),
                                Effect.count(plan.topics(), "topic"),
                                plan.continued() == null
                                        ? ""
                                        : ", continuing " + plan.continued()));
    }
}
