package io.taffrail.cli.backup;

import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.mirror.Promotion;
import io.taffrail.copy.mirror.TopicStatus;
import io.taffrail.copy.run.Run;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Times;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code taffrail mirror promote}: makes mirrored topics writable. */
@Command(
        name = "promote",
        description = "Copy the rest, and make mirrored topics writable. This cannot be undone.")
final class MirrorPromoteCommand implements Callable<Integer> {

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private SourceOptions source = new SourceOptions();
    @Mixin private MirrorSelection selection = new MirrorSelection();
    @Mixin private MirrorSelection.Extras extras = new MirrorSelection.Extras();
    @Mixin private CopyOptions limits = CopyOptions.ofMirror();
    @Mixin private Output output = new Output();

    @Option(
            names = "--idle",
            paramLabel = "DURATION",
            description =
                    "How long the source must have had no writes and commits (default: ${DEFAULT-VALUE}).")
    private String idle = "1s";

    @Option(
            names = "--force",
            description =
                    "Promote the topics as they are, without the source, and report what may be missing.")
    private boolean isForced;

    @Option(
            names = "--dry-run",
            description = "Check and show what would be promoted, without changing anything.")
    private boolean isDryRun;

    @Override
    public Integer call() {
        Run run = limits.newRun();
        try (Connections target = MirrorCommand.connect(cluster)) {
            int count = isForced ? force(target, run) : promote(target, run);
            output.note(
                    count == 0
                            ? "nothing to do: an earlier command promoted the topics"
                            : (isDryRun ? "would promote " : "promoted ")
                                    + Effect.count(count, "topic"));
        }
        return 0;
    }

    private int promote(Connections target, Run run) {
        long idleMs = Times.durationMs(idle);
        try (Connections from = source.connect()) {
            var promotion =
                    new Promotion(
                            from, target, selection.options(extras), run, MirrorCommand::warn);
            List<String> topics =
                    ProgressLine.during(
                            run, () -> promotion.promote(idleMs, run.limits().workers(), isDryRun));
            topics.forEach(topic ->
                    output.print(
                            Output.object(
                                    "topic", topic, "promoted", !isDryRun, "dry_run", isDryRun),
                            topic));
            return topics.size();
        }
    }

    private int force(Connections target, Run run) {
        List<TopicStatus> topics =
                ProgressLine.during(
                        run,
                        () ->
                                Promotion.force(
                                        target,
                                        selection.options(),
                                        run,
                                        MirrorCommand::warn,
                                        isDryRun));
        output.list(
                topics,
                this::json,
                List.of(
                        Output.column("TOPIC", TopicStatus::topic),
                        Output.column(
                                "COMPLETE UP TO",
                                each ->
                                        MirrorCommand.text(
                                                MirrorCommand.time(each.copiedUpToMs()))),
                        Output.column(
                                "MISSING AT LEAST",
                                each -> MirrorCommand.text(each.lagRecords()))));
        topics.forEach(each -> each.problems().forEach(MirrorCommand::warn));
        if (!topics.isEmpty()) {
            MirrorCommand.warn(
                    "Later records may be missing, and later transactions may be partial. Groups can repeat records, and positions in topics can refer to missing ones.");
        }
        return topics.size();
    }

    private Map<String, @Nullable Object> json(TopicStatus before) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>(MirrorCommand.json(before));
        json.remove("state");
        json.putAll(Output.object("promoted", !isDryRun, "dry_run", isDryRun));
        return json;
    }
}
