package io.taffrail.cli.command;

import io.taffrail.plan.Effect;
import io.taffrail.plan.OffsetToken;
import io.taffrail.plan.Plan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of every destructive command: show its plan, or apply exactly a plan that was shown.
 */
public sealed class DryRunOptions permits DeletionOptions {

    @Option(
            names = "--dry-run",
            description =
                    "Validate and show the changes without applying them, and print their plan id.")
    private boolean isDryRun;

    @Option(
            names = "--plan-id",
            paramLabel = "ID",
            description =
                    "Apply exactly the plan of this dry run. Fails if the target has changed.")
    private @Nullable String confirmedId;

    private @Nullable String shownId;

    public boolean isDryRun() {
        return isDryRun;
    }

    /** For a command whose default is a dry run. */
    public void defaultToDryRun() {
        isDryRun = true;
    }

    /**
     * Call it after all checks.
     *
     * @return whether to apply the plan
     * @throws PlanException if it is not the plan that {@code --plan-id} names
     */
    public boolean confirm(Plan plan) {
        return confirm(plan, true);
    }

    /** Like {@link #confirm(Plan)}, for a command that only sometimes deletes something. */
    public boolean confirm(Plan plan, boolean needsPrompt) {
        plan.require(confirmedId);
        if (isDryRun) {
            plan.effects().get().forEach(effect -> System.err.println(effect.text()));
        }
        if (needsPrompt && isInteractive()) {
            ask(plan.effects().get().stream().map(Effect::text).toList());
        }
        show(plan.id());
        return !isDryRun;
    }

    /** Like {@link #confirm(Plan)}, for a plan that only the same offsets reproduce. */
    public boolean confirm(Plan plan, String option, OffsetToken position) {
        boolean isApplied = confirm(plan);
        if (isDryRun) {
            System.err.printf(
                    "To apply exactly these offsets, use %s %s --plan-id %s%n",
                    option, Shell.quote(position), plan.id());
        }
        return isApplied;
    }

    /** Whether the user must confirm the plan at a prompt. */
    public boolean isInteractive() {
        return false;
    }

    /**
     * @throws CommandFailure unless the user confirms
     */
    void ask(List<String> effects) {}

    boolean hasPlanId() {
        return confirmedId != null;
    }

    void show(String planId) {
        if (isDryRun) {
            shownId = planId;
            System.err.println("plan id: " + planId);
        }
    }

    /** The query string that passes these options to a gateway, or empty if neither is set. */
    String query() {
        return Stream.of(
                        isDryRun ? "dry_run=true" : "",
                        confirmedId == null ? "" : "plan_id=" + GatewayClient.encoded(confirmedId))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("&"));
    }

    /** A result in JSON, with the plan id after a dry run. */
    public Map<String, @Nullable Object> json(Map<String, ? extends @Nullable Object> result) {
        var json = new LinkedHashMap<String, @Nullable Object>(result);
        if (shownId != null) {
            json.put("plan_id", shownId);
        }
        return json;
    }
}
