package io.taffrail.cli.backup;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.command.Units;
import io.taffrail.copy.Names;
import io.taffrail.copy.backup.Backup;
import io.taffrail.copy.backup.BackupOptions;
import io.taffrail.copy.backup.Deletion;
import io.taffrail.copy.backup.Keep;
import io.taffrail.copy.backup.Manifest;
import io.taffrail.copy.backup.Repository;
import io.taffrail.copy.backup.Secrets;
import io.taffrail.copy.backup.Selection;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.SocketConnections;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.copy.run.Schedule;
import io.taffrail.objectstore.ObjectStore;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import io.taffrail.plan.Times;
import io.taffrail.text.TextFile;
import java.util.ArrayList;
import java.util.List;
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
            paramLabel = "DURATION|COUNT",
            description =
                    "Delete the older backups of this cluster and these topics: all before a time such as 7d, or all but a number such as 24.")
    private @Nullable String keep;

    @Option(
            names = "--topic",
            split = ",",
            paramLabel = "PATTERN",
            description = "Copy only these topics. * stands for any characters.")
    private List<String> included = new ArrayList<>();

    @Option(
            names = "--exclude",
            split = ",",
            paramLabel = "PATTERN",
            description = "Do not copy these topics.")
    private List<String> excluded = new ArrayList<>();

    @Option(
            names = "--position-topics",
            split = ",",
            paramLabel = "PATTERN",
            description =
                    "The topics that hold positions in compacted topics, besides those of Kafka Connect and Kafka Streams, or '' for none. They are read first.")
    private @Nullable List<String> positionTopics;

    @Option(
            names = "--dry-run",
            description = "Show what would be copied, without writing anything.")
    private boolean isDryRun;

    @Override
    public Integer call() {
        var selected =
                new BackupOptions(
                        isFull,
                        new Selection(included, excluded),
                        positionTopics == null
                                ? null
                                : positionTopics.stream().filter(each -> !each.isEmpty()).toList(),
                        keep == null ? null : parseKeep(keep));
        long everyMs = every == null ? -1 : Times.durationMs(every);
        if (everyMs >= 0 && everyMs < 1_000) {
            throw new CommandFailure("--every " + every + " is too short. Use at least 1s.");
        }
        if (everyMs < 0 || isDryRun) {
            return attempt(selected);
        }
        // A retry cannot correct an invalid URL.
        options.open(target).close();
        Schedule.repeat(
                limits.newRun(),
                everyMs,
                () -> {
                    try {
                        attempt(selected);
                        return true;
                    } catch (CopyException e) {
                        System.err.println("taffrail: " + e.getMessage());
                        return false;
                    }
                });
        return 0;
    }

    private static Keep parseKeep(String text) {
        if (!text.matches("\\d{1,9}")) {
            return Keep.forMs(Times.durationMs(text));
        }
        if (Integer.parseInt(text) == 0) {
            throw new CommandFailure(
                    "--keep 0 would keep no backup. Use at least 1, or a duration such as 7d.");
        }
        return Keep.newest(Integer.parseInt(text));
    }

    /** Throws if no backup was created. Returns the exit code. */
    private int attempt(BackupOptions selected) {
        Run run = limits.newRun();
        try (Connections connections = new SocketConnections(cluster.properties())) {
            return isDryRun
                    ? runOnce(connections, run, selected)
                    : Backup.recordingFailure(
                            connections, run, () -> runOnce(connections, run, selected));
        }
    }

    private int runOnce(Connections connections, Run run, BackupOptions selected) {
        Secrets secrets = options.secrets();
        try (ObjectStore store = options.open(target)) {
            var backup =
                    new Backup(connections, new Repository(store, run), secrets, selected, run);
            if (isDryRun) {
                show(backup.plan());
                return 0;
            }
            Manifest created =
                    ProgressLine.during(run, () -> backup.create(BackupCreateCommand::report));
            created.warnings().forEach(TextFile::warn);
            output.print(
                    BackupCommand.json(created),
                    "created backup %s: %s, %s, of which %s were uploaded"
                            .formatted(
                                    created.id(),
                                    Effect.count(created.topics().size(), "topic"),
                                    Units.size(created.sizeBytes()),
                                    Units.size(created.uploadedBytes())));
            return expire(backup, created, run);
        }
    }

    private static int expire(Backup backup, Manifest created, Run run) {
        try {
            report(ProgressLine.during(run, backup::expire));
            List<String> outdated = backup.outdated(created);
            if (!outdated.isEmpty()) {
                TextFile.warn(
                        "These backups can have records that were erased later, until --keep or `taffrail backup delete` removes them: %s."
                                .formatted(Names.listed(outdated)));
            }
            return 0;
        } catch (CopyException e) {
            System.err.println(
                    "taffrail: The backup is complete, but the expiry of older ones failed. "
                            + e.getMessage());
            return 1;
        }
    }

    private static void report(Deletion.Result deleted) {
        if (!deleted.backups().isEmpty()) {
            System.err.println("deleted " + BackupCommand.describe(deleted));
        }
    }

    private void show(Backup.Plan plan) {
        plan.warnings().forEach(TextFile::warn);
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
