package io.taffrail.gateway.http;

import io.taffrail.plan.Plan;
import io.taffrail.plan.PlanException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * The query parameters that every destructive route accepts.
 *
 * @param isDryRun whether to return the plan instead of applying it
 * @param planId the id from a dry run; the request fails if the current plan has a different id
 */
public record PlanRequest(boolean isDryRun, @Nullable String planId) {

    public static final String DRY_RUN = "dry_run";
    public static final String PLAN_ID = "plan_id";

    private static final String UNCHANGED = PlanRequest.class.getName() + ".unchanged";
    private static final String TARGET = PlanRequest.class.getName() + ".target";
    private static final int PLAN_CHANGED = 40901;

    /**
     * @throws ProblemException if a value is malformed
     */
    public static PlanRequest of(HttpServletRequest request) {
        String planId = value(request, PLAN_ID);
        if (planId != null && !planId.matches("[0-9a-f]{16}")) {
            throw new ProblemException(
                    Problem.badRequest(
                            "Invalid plan_id '" + planId + "'. Use the plan_id of a dry run."));
        }
        return new PlanRequest(flag(request, DRY_RUN), planId);
    }

    /** For the request that this thread handles in a Spring controller. */
    public static PlanRequest ofThread() {
        if (RequestContextHolder.currentRequestAttributes()
                instanceof ServletRequestAttributes now) {
            return of(now.getRequest());
        }
        throw new IllegalStateException("This thread is not handling an HTTP request.");
    }

    /** For a request that turns out to have no effect, so that it is not audited. */
    public static void markUnchanged(HttpServletRequest request) {
        request.setAttribute(UNCHANGED, true);
    }

    /** Names the resource for the audit trail, where the path alone does not identify it. */
    public static void markTarget(HttpServletRequest request, String name) {
        request.setAttribute(TARGET, name);
    }

    public static @Nullable String target(HttpServletRequest request) {
        return (String) request.getAttribute(TARGET);
    }

    /** Whether a successful request had no effect. */
    public static boolean changedNothing(HttpServletRequest request) {
        return request.getAttribute(UNCHANGED) != null || flag(request, DRY_RUN);
    }

    /** A boolean parameter of a destructive request. It is true if it has no value. */
    public static boolean flag(HttpServletRequest request, String name) {
        String value = value(request, name);
        return switch (value == null ? "false" : value.toLowerCase(Locale.ROOT)) {
            case "", "true", "1" -> true;
            case "false", "0" -> false;
            default ->
                    throw new ProblemException(
                            Problem.badRequest(
                                    "Invalid " + name + " '" + value + "'. Use true or false."));
        };
    }

    private static @Nullable String value(HttpServletRequest request, String name) {
        return HttpCall.pairs(request.getQueryString()).stream()
                .filter(pair -> pair[0].equals(name))
                .map(pair -> pair[1])
                .findFirst()
                .orElse(null);
    }

    /** Whether the request needs its plan. */
    public boolean isPlanned() {
        return isDryRun || planId != null;
    }

    /**
     * Returns only if the operation is to be applied.
     *
     * @param plan computed only if the request needs it
     * @throws DryRunResult in a dry run
     * @throws ProblemException 409 if the target has changed
     */
    public void confirm(Supplier<Plan> plan) {
        confirm(plan, () -> {});
    }

    /**
     * @param validation in a dry run, makes the checks that applying the plan would make
     */
    public void confirm(Supplier<Plan> plan, Runnable validation) {
        if (!isPlanned()) {
            return;
        }
        Plan current = plan.get();
        verify(current);
        if (isDryRun) {
            validation.run();
            throw new DryRunResult(current);
        }
    }

    /**
     * For routes whose dry run has a response of its own.
     *
     * @return the plan's id
     * @throws ProblemException 409 if the target has changed
     */
    public String verify(Plan plan) {
        try {
            plan.require(planId);
        } catch (PlanException e) {
            throw new ProblemException(problem(e));
        }
        return plan.id();
    }

    /** A stale token is a conflict only where a plan is applied; elsewhere it is invalid input. */
    public Problem problem(PlanException failure) {
        String detail = String.valueOf(failure.getMessage());
        return switch (failure.kind()) {
            case NOT_FOUND ->
                    new Problem(
                            404,
                            Problem.UNKNOWN_TOPIC_PARTITION,
                            "not-found",
                            "Not found",
                            detail,
                            false);
            case CHANGED -> planId == null ? Problem.badRequest(detail) : changed(detail);
            case INVALID -> Problem.badRequest(detail);
        };
    }

    public static Problem changed(String detail) {
        return new Problem(409, PLAN_CHANGED, "plan-changed", "Target changed", detail, false);
    }
}
