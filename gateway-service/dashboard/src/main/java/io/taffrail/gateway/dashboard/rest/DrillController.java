package io.taffrail.gateway.dashboard.rest;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.canary.DrillReport;
import io.taffrail.gateway.canary.LeaderDrill;
import io.taffrail.gateway.clusterclient.AuthorizedClients;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.plan.Plan;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Runs a failover test. */
@RestController
@RequestMapping(path = "/ui/v1", produces = "application/json")
@Tag(name = "dashboard")
public final class DrillController {

    private final LeaderDrill drill;
    private final AuthorizedClients cluster;

    public DrillController(LeaderDrill drill, AuthorizedClients cluster) {
        this.drill = drill;
        this.cluster = cluster;
    }

    /** Moves the leader of the canary's partition, and measures for how long no record arrives. */
    @PostMapping("/canary/drill")
    DrillReport drill() throws InterruptedException {
        PlanRequest request = PlanRequest.ofThread();
        CallResult<DrillReport> report =
                drill.run(
                        cluster.operations(HttpCall.callerOfThread().now()),
                        (from, to) ->
                                request.confirm(() ->
                                        Plan.of(
                                                "move_canary_leader",
                                                "from_broker_id",
                                                from,
                                                "to_broker_id",
                                                to)));
        return orProblem(report);
    }
}
