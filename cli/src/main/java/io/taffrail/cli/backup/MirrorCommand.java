package io.taffrail.cli.backup;

import io.taffrail.cli.command.Interruption;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.SocketConnections;
import io.taffrail.copy.mirror.Mirror;
import io.taffrail.copy.mirror.TopicStatus;
import io.taffrail.copy.mirror.Verification;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.plan.Effect;
import io.taffrail.text.TextFile;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code taffrail mirror}: copies a cluster, and checks and promotes the copy. */
@Command(
        name = "mirror",
        description =
                "Copy a Kafka or Taffrail cluster into this one continuously, with the same offsets.",
        subcommands = {
            MirrorCommand.Start.class,
            MirrorCommand.Status.class,
            MirrorCommand.Verify.class,
            MirrorPromoteCommand.class
        })
public final class MirrorCommand {

    private static final long STATUS_TIMEOUT_MS = 15_000;

    private MirrorCommand() {}

    static Connections connect(TargetCluster cluster) {
        return new SocketConnections(cluster.properties(), SourceOptions.CLIENT_ID);
    }

    /** The sentence can have names from the source. */
    static void warn(String sentence) {
        TextFile.warn(Output.printable(sentence));
    }

    static String text(@Nullable Object value) {
        return value == null ? "?" : value.toString();
    }

    static @Nullable String time(@Nullable Long ms) {
        return ms == null ? null : Instant.ofEpochMilli(ms).toString();
    }

    static Map<String, @Nullable Object> json(TopicStatus status) {
        return Output.object(
                "topic",
                status.topic(),
                "source_cluster_id",
                status.sourceClusterId(),
                "state",
                status.state(),
                "reported_at",
                time(status.reportedMs()),
                "lag_records",
                status.lagRecords(),
                "lag_ms",
                status.lagMs(),
                "copied_up_to",
                time(status.copiedUpToMs()),
                "problems",
                status.problems(),
                "partitions",
                status.partitions().stream()
                        .map(each ->
                                Output.object(
                                        "partition", each.number(),
                                        "source_end_offset", each.sourceEndOffset(),
                                        "copied_end_offset", each.copiedEndOffset(),
                                        "copied_up_to", time(each.copiedUpToMs()),
                                        "problem", each.problem()))
                        .toList());
    }

    @Command(
            name = "run",
            description =
                    "Copy topics, group offsets, schemas, ACLs and quotas until stopped. The source is only read.")
    static final class Start implements Callable<Integer> {

        @Mixin private TargetCluster cluster = new TargetCluster();
        @Mixin private SourceOptions source = new SourceOptions();
        @Mixin private MirrorSelection selection = new MirrorSelection();
        @Mixin private MirrorSelection.Extras extras = new MirrorSelection.Extras();
        @Mixin private CopyOptions limits = CopyOptions.ofMirror();
        @Mixin private Output output = new Output();

        @Option(
                names = "--dry-run",
                description =
                        "Show what would be copied and what cannot be, without changing anything.")
        private boolean isDryRun;

        @Override
        public Integer call() {
            Run run = limits.newRun();
            try (Connections from = source.connect();
                    Connections to = connect(cluster)) {
                var mirror =
                        new Mirror(
                                from,
                                to,
                                selection.options(extras),
                                run.limits().workers(),
                                run,
                                MirrorCommand::warn);
                if (isDryRun) {
                    show(mirror.plan());
                    return 0;
                }
                try (var _ = new Interruption(mirror::stop)) {
                    return ProgressLine.during(
                            run,
                            () -> {
                                mirror.run();
                                return 0;
                            });
                }
            }
        }

        private void show(Mirror.Plan plan) {
            output.list(
                    plan.topics(),
                    each ->
                            Output.object(
                                    "topic", each.name(),
                                    "action", each.action(),
                                    "partitions", each.partitions(),
                                    "replication_factor", each.replicas(),
                                    "records", each.records(),
                                    "dry_run", true),
                    List.of(
                            Output.column("TOPIC", Mirror.PlannedTopic::name),
                            Output.column("ACTION", Mirror.PlannedTopic::action),
                            Output.column("PARTITIONS", Mirror.PlannedTopic::partitions),
                            Output.column("REPLICAS", Mirror.PlannedTopic::replicas),
                            Output.column("RECORDS", Mirror.PlannedTopic::records)));
            output.note(
                    "would copy %s, %s, %s and %s"
                            .formatted(
                                    Effect.count(
                                            plan.topics().stream()
                                                    .filter(each -> !each.action().equals("skip"))
                                                    .count(),
                                            "topic"),
                                    Effect.count(plan.groups(), "group"),
                                    Effect.count(plan.acls(), "ACL"),
                                    Effect.count(plan.quotas(), "quota")));
        }
    }

    @Command(
            name = "status",
            description =
                    "Show the lag and the problems of mirrored topics. It does not need the source.")
    static final class Status implements Callable<Integer> {

        @Mixin private TargetCluster cluster = new TargetCluster();
        @Mixin private MirrorSelection selection = new MirrorSelection();
        @Mixin private Output output = new Output();

        @Override
        public Integer call() {
            try (Connections target = connect(cluster)) {
                List<TopicStatus> topics =
                        TopicStatus.read(
                                target,
                                selection.options(),
                                Run.inRealTime(Limits.of(1, STATUS_TIMEOUT_MS, 0)));
                output.list(
                        topics,
                        MirrorCommand::json,
                        List.of(
                                Output.column("TOPIC", TopicStatus::topic),
                                Output.column("STATE", TopicStatus::state),
                                Output.column("PARTITIONS", each -> each.partitions().size()),
                                Output.column("LAG", each -> lag(each, each.lagRecords())),
                                Output.column("SECONDS", each -> lag(each, seconds(each.lagMs()))),
                                Output.column("PROBLEMS", each -> each.problems().size())));
                topics.forEach(each ->
                        each.problems().forEach(problem -> output.note(Output.printable(problem))));
                if (topics.stream().anyMatch(each -> each.state().equals("promoted"))) {
                    output.note(
                            "ACLs and quotas are not copied from the source of a promoted topic");
                }
                return topics.stream().anyMatch(TopicStatus::needsAttention) ? 1 : 0;
            }
        }

        private static @Nullable String seconds(@Nullable Long ms) {
            return ms == null ? null : String.format(Locale.ROOT, "%.1f", ms / 1000.0);
        }

        private static String lag(TopicStatus status, @Nullable Object value) {
            return status.state().equals("promoted") ? "-" : text(value);
        }
    }

    @Command(
            name = "verify",
            description = "Compare all records of mirrored topics with the source's.")
    static final class Verify implements Callable<Integer> {

        @Mixin private TargetCluster cluster = new TargetCluster();
        @Mixin private SourceOptions source = new SourceOptions();
        @Mixin private MirrorSelection selection = new MirrorSelection();
        @Mixin private CopyOptions limits = new CopyOptions();
        @Mixin private Output output = new Output();

        @Override
        public Integer call() {
            Run run = limits.newRun();
            try (Connections from = source.connect();
                    Connections to = connect(cluster)) {
                List<Verification.Result> results =
                        ProgressLine.during(
                                run,
                                () ->
                                        new Verification(
                                                        from,
                                                        to,
                                                        selection.options(),
                                                        run,
                                                        MirrorCommand::warn)
                                                .verify());
                output.list(
                        results,
                        each ->
                                Output.object(
                                        "topic", each.topic(),
                                        "equal_records", each.records(),
                                        "lag_records", each.uncopiedOffsets(),
                                        "problems", each.problems()),
                        List.of(
                                Output.column("TOPIC", Verification.Result::topic),
                                Output.column("EQUAL", Verification.Result::records),
                                Output.column("LAG", Verification.Result::uncopiedOffsets),
                                Output.column("PROBLEMS", each -> each.problems().size())));
                List<String> problems =
                        results.stream().flatMap(each -> each.problems().stream()).toList();
                problems.forEach(problem -> output.note(Output.printable(problem)));
                output.note(
                        problems.isEmpty()
                                ? "the copied records are equal"
                                : "found " + Effect.count(problems.size(), "problem"));
                return problems.isEmpty() ? 0 : 1;
            }
        }
    }
}
