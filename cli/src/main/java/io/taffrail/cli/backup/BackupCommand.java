package io.taffrail.cli.backup;

import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Units;
import io.taffrail.copy.Names;
import io.taffrail.copy.backup.Deletion;
import io.taffrail.copy.backup.Inspection;
import io.taffrail.copy.backup.KnownErasures;
import io.taffrail.copy.backup.Manifest;
import io.taffrail.copy.backup.Repository;
import io.taffrail.copy.backup.Repository.Entry;
import io.taffrail.copy.backup.Secrets;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.objectstore.ObjectStore;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import io.taffrail.text.TextFile;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code taffrail backup}: creates, lists, verifies and deletes backups. */
@Command(
        name = "backup",
        description = "Back up a running cluster to a directory or an S3 bucket.",
        subcommands = {
            BackupCreateCommand.class,
            BackupCommand.ListBackups.class,
            BackupCommand.Verify.class,
            BackupCommand.Delete.class
        })
public final class BackupCommand {

    private static final long TIMEOUT_MS = 15_000;

    private BackupCommand() {}

    private static Run newRun() {
        return Run.inRealTime(Limits.of(8, TIMEOUT_MS, 0));
    }

    static Map<String, @Nullable Object> json(Manifest backup) {
        return Plan.target(
                "id",
                backup.id(),
                "cluster_id",
                backup.clusterId(),
                "started_at",
                Instant.ofEpochMilli(backup.startedMs()).toString(),
                "selection",
                backup.selection(),
                "topics",
                backup.topics().size(),
                "bytes",
                backup.sizeBytes(),
                "uploaded_bytes",
                backup.uploadedBytes(),
                "encrypted",
                backup.encrypted(),
                "warnings",
                backup.warnings());
    }

    static String describe(Deletion.Result deleted) {
        return "%s and %s (%s)"
                .formatted(
                        Effect.count(deleted.backups().size(), "backup"),
                        Effect.count(deleted.objects(), "object"),
                        Units.size(deleted.bytes()));
    }

    @Command(name = "list", description = "List the backups in a target, oldest first.")
    static final class ListBackups implements Callable<Integer> {

        @Mixin private TargetOptions options = new TargetOptions();
        @Mixin private Output output = new Output();

        @Parameters(paramLabel = "TARGET", description = CopyOptions.TARGET)
        private String target = "";

        @Override
        public Integer call() {
            try (ObjectStore store = options.open(target)) {
                output.list(
                        KnownErasures.list(new Repository(store, newRun()))
                                .map(ListBackups::row)
                                .toList()
                                .reversed(),
                        row -> row,
                        List.of(
                                column("ID", "id", String::valueOf),
                                column("STATE", "state", String::valueOf),
                                column("CLUSTER", "cluster_id", String::valueOf),
                                column("TOPICS", "topics", String::valueOf),
                                column("SIZE", "bytes", bytes -> Units.size((Long) bytes)),
                                column(
                                        "UPLOADED",
                                        "uploaded_bytes",
                                        bytes -> Units.size((Long) bytes)),
                                column(
                                        "SELECTION",
                                        "selection",
                                        text -> text.equals("") ? "all" : text.toString()),
                                column("ERASED SINCE", "erased_topics", ListBackups::names)));
            }
            return 0;
        }

        private static Output.Column<Map<String, @Nullable Object>> column(
                String header, String field, Function<Object, String> text) {
            return Output.column(
                    header, row -> Optional.ofNullable(row.get(field)).map(text).orElse("-"));
        }

        private static String names(Object topics) {
            List<String> names = ((List<?>) topics).stream().map(String::valueOf).toList();
            return names.isEmpty() ? "-" : Names.listed(names);
        }

        private static Map<String, @Nullable Object> row(KnownErasures.Listed listed) {
            Entry entry = listed.entry();
            Manifest manifest = entry.manifest();
            if (manifest == null) {
                TextFile.warn(entry.problem());
            }
            Map<String, @Nullable Object> row =
                    new LinkedHashMap<>(
                            manifest == null ? Plan.target("id", entry.id()) : json(manifest));
            row.put(
                    "state",
                    manifest == null ? "corrupt" : entry.isComplete() ? "complete" : "incomplete");
            row.put("erased_topics", manifest == null ? null : listed.erasedTopics());
            return row;
        }
    }

    @Command(
            name = "verify",
            description =
                    "Read every object of a backup, and list those that are missing or corrupt.")
    static final class Verify implements Callable<Integer> {

        @Mixin private TargetOptions options = new TargetOptions();
        @Mixin private CopyOptions limits = new CopyOptions();
        @Mixin private Output output = new Output();

        @Parameters(index = "0", paramLabel = "TARGET", description = CopyOptions.TARGET)
        private String target = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "ID",
                description = "The backup (default: the newest).")
        private @Nullable String id;

        @Override
        public Integer call() {
            Run run = limits.newRun();
            Secrets secrets = options.secrets();
            try (ObjectStore store = options.open(target)) {
                var repository = new Repository(store, run);
                Manifest backup = repository.find(id);
                List<String> problems =
                        ProgressLine.during(
                                run, () -> new Inspection(repository, run).verify(backup, secrets));
                if (backup.encrypted() && !secrets.hasKey()) {
                    TextFile.warn(
                            "No key was given, so it is not known whether yours decrypts this backup.");
                }
                output.print(
                        Plan.target(
                                "id",
                                backup.id(),
                                "bytes",
                                backup.sizeBytes(),
                                "problems",
                                problems),
                        problems.isEmpty()
                                ? "backup %s is intact: %s"
                                        .formatted(backup.id(), Units.size(backup.sizeBytes()))
                                : "%s%nbackup %s is damaged: create a new one with --full"
                                        .formatted(String.join("\n", problems), backup.id()));
                return problems.isEmpty() ? 0 : 1;
            }
        }
    }

    @Command(
            name = "delete",
            description = "Delete backups, and the objects that no other backup needs.")
    static final class Delete implements Callable<Integer> {

        @Mixin private TargetOptions options = new TargetOptions();
        @Mixin private DeletionOptions planned = new DeletionOptions();
        @Mixin private Output output = new Output();

        @Parameters(index = "0", paramLabel = "TARGET", description = CopyOptions.TARGET)
        private String target = "";

        @Parameters(
                index = "1..*",
                arity = "0..*",
                paramLabel = "ID",
                description = "The backups. Without any, only unused objects are deleted.")
        private List<String> ids = new ArrayList<>();

        @Override
        public Integer call() {
            Run run = newRun();
            try (ObjectStore store = options.open(target)) {
                var deletion = new Deletion(new Repository(store, run), run);
                Deletion.Result expected = deletion.delete(ids, true);
                boolean isApplied =
                        planned.confirm(
                                Plan.of("delete backups", "target", store.url(), "ids", ids)
                                        .withEffects(() ->
                                                List.of(
                                                        new Effect(
                                                                "It deletes "
                                                                        + describe(expected)
                                                                        + " from "
                                                                        + store.url()
                                                                        + ".",
                                                                true))));
                Deletion.Result result =
                        isApplied
                                ? ProgressLine.during(run, () -> deletion.delete(ids, false))
                                : expected;
                output.print(
                        planned.json(
                                Plan.target(
                                        "backups",
                                        ids,
                                        "objects",
                                        result.objects(),
                                        "bytes",
                                        result.bytes(),
                                        "dry_run",
                                        !isApplied)),
                        (isApplied ? "deleted " : "would delete ") + describe(result));
            }
            return 0;
        }
    }
}
