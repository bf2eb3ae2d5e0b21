package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.registry.Registry;
import io.taffrail.plan.Plan;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.rules.RegistryChange;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Applies a destructive change, or returns its plan. The plan id is checked when the change is
 * decided.
 */
final class PlannedChange {

    private PlannedChange() {}

    /**
     * @param plan builds the plan from the image before the change and the change's result
     */
    static <T> T apply(
            Registry registry,
            HttpCall call,
            RegistryChange<T> change,
            BiFunction<RegistryImage, T, Plan> plan) {
        PlanRequest request = PlanRequest.of(call.request());
        if (request.isDryRun()) {
            RegistryImage image = registry.current();
            request.confirm(() -> plan.apply(image, registry.validate(image, change)));
        }
        if (!request.isPlanned()) {
            return registry.change(change);
        }
        // The change is decided on the registry's loop, which must not throw for a stale plan.
        Planned<T> decided =
                registry.change((image, nowMs) -> {
                    RegistryChange.Decision<T> decision = change.decide(image, nowMs);
                    Plan current = plan.apply(image, decision.result());
                    return new RegistryChange.Decision<>(
                            current.id().equals(request.planId()) ? decision.entries() : List.of(),
                            new Planned<>(current, decision.result()));
                });
        request.verify(decided.plan());
        return decided.result();
    }

    private record Planned<T>(Plan plan, T result) {}
}
