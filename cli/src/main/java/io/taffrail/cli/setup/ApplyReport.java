package io.taffrail.cli.setup;

import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.setup.Change.Action;
import io.taffrail.plan.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** Prints the changes of a run. */
record ApplyReport(Output output, DryRunOptions planned) {

    static void note(String text) {
        System.err.println(Output.printable(text));
    }

    /** The lines that precede the prompt. */
    static List<Effect> preview(List<Change> changes) {
        return changes.stream()
                .flatMap(each -> text(each, true).lines())
                .map(Effect::note)
                .toList();
    }

    void print(Change change) {
        output.print(
                planned.json(
                        Output.object(
                                "action", verb(change),
                                "section", change.section().key(),
                                "name", change.name(),
                                "changes", change.differences(),
                                "effects",
                                        change.effects().stream()
                                                .map(each ->
                                                        Output.object(
                                                                "text",
                                                                each.text(),
                                                                "is_loss",
                                                                each.isLoss()))
                                                .toList(),
                                "dry_run", planned.isDryRun())),
                text(change, planned.isDryRun()));
    }

    void summarize(List<Change> changes, int unchangedCount) {
        output.note(
                (planned.isDryRun()
                                ? "%d to create, %d to change, %d to delete, %d unchanged"
                                : "%d created, %d changed, %d deleted, %d unchanged")
                        .formatted(
                                count(changes, Action.CREATE),
                                count(changes, Action.CHANGE),
                                count(changes, Action.DELETE),
                                unchangedCount));
    }

    private static long count(List<Change> changes, Action action) {
        return changes.stream().filter(each -> each.action() == action).count();
    }

    private static String verb(Change change) {
        return change.action().name().toLowerCase(Locale.ROOT);
    }

    private static String text(Change change, boolean isPlanned) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "%s %s %s"
                        .formatted(
                                isPlanned ? "would " + verb(change) : verb(change) + "d",
                                change.section().noun(),
                                change.name()));
        for (Change.Difference each : change.differences()) {
            String before =
                    change.action() == Action.CREATE
                            ? ""
                            : Objects.requireNonNullElse(each.before(), "-") + " -> ";
            lines.add(
                    "  "
                            + each.name()
                            + ": "
                            + before
                            + Objects.requireNonNullElse(each.after(), "-"));
        }
        for (Effect effect : change.effects()) {
            lines.add("  " + effect.text());
        }
        return lines.stream().map(Output::printable).collect(Collectors.joining("\n"));
    }
}
