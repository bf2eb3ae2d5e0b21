package io.taffrail.cli.backup;

import io.taffrail.cli.command.Interruption;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.command.Terminal;
import io.taffrail.copy.Names;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.mirror.ForcedPromotion;
import io.taffrail.copy.mirror.Overview;
import io.taffrail.copy.mirror.Overview.KindStatus;
import io.taffrail.copy.mirror.Promotion;
import io.taffrail.copy.mirror.Promotion.Forced;
import io.taffrail.copy.run.CopyException;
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

    private static final String LOSSES =
            "Later records may be missing, and later transactions may be partial. Groups, queues and webhooks can repeat records, and positions in topics can refer to missing ones. Repeat any later erasure.";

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
                    "Promote even if topics or other state cannot be finished, and report what may be missing. Without a source, nothing is finished.")
    private boolean isForced;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not prompt for confirmation on a terminal.")
    private boolean isConfirmed;

    @Option(
            names = "--dry-run",
            description =
                    "Check everything and show what would be promoted, without changing anything. The source may be in use.")
    private boolean isDryRun;

    @Override
    public Integer call() {
        Run run = limits.newRun();
        try (Connections target = MirrorCommand.connect(cluster)) {
            int count =
                    !isForced
                            ? promote(target, run)
                            : source.isGiven() ? finishAndForce(target, run) : force(target, run);
            output.note(
                    count == 0
                            ? "nothing to do: an earlier command promoted the topics. `taffrail mirror status --format json` shows where their copies ended"
                            : (isDryRun ? "would promote " : "promoted ")
                                    + Effect.count(count, "topic"));
        }
        return 0;
    }

    private int promote(Connections target, Run run) {
        long idleMs = Times.durationMs(idle);
        try (var _ = new Interruption(Thread.currentThread()::interrupt);
                Connections from = source.connect()) {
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

    private int finishAndForce(Connections target, Run run) {
        long idleMs = Times.durationMs(idle);
        try (var _ = new Interruption(Thread.currentThread()::interrupt);
                Connections from = source.connect()) {
            var promotion =
                    new Promotion(
                            from, target, selection.options(extras), run, MirrorCommand::warn);
            List<Forced> topics =
                    ProgressLine.during(
                            run,
                            () ->
                                    promotion.finishAndForce(
                                            idleMs, run.limits().workers(), isDryRun));
            show(topics, List.of());
            return topics.size();
        } catch (CopyException e) {
            throw new CopyException(
                    "%s%nIf the source is lost, leave out its options. What the mirror has not copied is then missing.",
                    String.valueOf(e.getMessage()));
        }
    }

    private int force(Connections target, Run run) {
        List<KindStatus> kinds = kindsIn(target);
        if (!isDryRun && !isConfirmed && Terminal.isInteractive()) {
            confirm(force(target, run, true), kinds);
        }
        List<Forced> topics = force(target, run, isDryRun);
        show(topics, kinds);
        topics.forEach(each -> each.status().problems().forEach(MirrorCommand::warn));
        if (!topics.isEmpty()) {
            MirrorCommand.warn(LOSSES);
        }
        return topics.size();
    }

    /** A failover must also work without the status. */
    private List<KindStatus> kindsIn(Connections target) {
        try {
            return Overview.read(target, selection.options(), MirrorCommand.newStatusRun()).kinds();
        } catch (CopyException e) {
            return List.of();
        }
    }

    private List<Forced> force(Connections target, Run run, boolean isPreview) {
        return ProgressLine.during(
                        run,
                        () ->
                                ForcedPromotion.promote(
                                        target,
                                        selection.options(),
                                        run,
                                        MirrorCommand::warn,
                                        isPreview))
                .stream()
                .map(status -> new Forced(status, false))
                .toList();
    }

    private void confirm(List<Forced> topics, List<KindStatus> kinds) {
        if (topics.isEmpty()) {
            return;
        }
        show(topics, kinds);
        Terminal.confirm(
                "Promote %s (%s) without the source? Whatever is not copied yet will be missing."
                        .formatted(
                                Effect.count(topics.size(), "topic"),
                                Names.listed(
                                        topics.stream()
                                                .map(each -> each.status().topic())
                                                .toList())));
    }

    private void show(List<Forced> topics, List<KindStatus> kinds) {
        output.list(
                topics,
                each -> json(each, kinds),
                List.of(
                        Output.column("TOPIC", each -> each.status().topic()),
                        Output.column(
                                "COMPLETE UP TO",
                                each ->
                                        MirrorCommand.text(
                                                MirrorCommand.time(each.status().copiedUpToMs()))),
                        Output.column("MISSING", MirrorPromoteCommand::missing)));
        MirrorCommand.show(kinds, output);
    }

    /** The last report does not know what the source has received since. */
    private static String missing(Forced topic) {
        if (topic.isComplete()) {
            return "0";
        }
        return topic.status().lagRecords() instanceof Long lag && lag > 0
                ? "unknown, at least " + lag
                : "unknown";
    }

    private Map<String, @Nullable Object> json(Forced topic, List<KindStatus> kinds) {
        Map<String, @Nullable Object> json =
                new LinkedHashMap<>(MirrorCommand.json(topic.status(), kinds));
        json.remove("state");
        json.putAll(
                Output.object(
                        "missing_records", topic.isComplete() ? Long.valueOf(0) : null,
                        "promoted", !isDryRun,
                        "dry_run", isDryRun));
        return json;
    }
}
