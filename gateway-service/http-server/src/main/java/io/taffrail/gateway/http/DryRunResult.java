package io.taffrail.gateway.http;

import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import java.util.LinkedHashMap;
import java.util.List;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import tools.jackson.databind.json.JsonMapper;

/**
 * Ends a dry run with its plan. It is thrown, so that the code that applies the plan cannot run.
 */
public final class DryRunResult extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Plan plan;
    private final transient List<Effect> effects;

    DryRunResult(Plan plan) {
        super(plan.operation(), null, false, false);
        this.plan = plan;
        this.effects = plan.effects().get();
    }

    /** The response body, which has status 200. */
    public byte[] toJson() {
        var body = new LinkedHashMap<String, Object>();
        body.put("kind", "KafkaPlan");
        body.put("operation", plan.operation());
        body.put(PlanRequest.DRY_RUN, true);
        body.put(PlanRequest.PLAN_ID, plan.id());
        body.put("targets", plan.targets());
        body.put(
                "effects",
                effects.stream()
                        .map(each -> Plan.target("text", each.text(), "is_loss", each.isLoss()))
                        .toList());
        return JsonMapper.shared().writeValueAsBytes(body);
    }

    public ResponseEntity<byte[]> toResponse() {
        return ResponseEntity.ok().contentType(MediaType.APPLICATION_JSON).body(toJson());
    }
}
