package io.taffrail.gateway.rest.queue;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;

/**
 * The parameter {@code new_topic} of a dry run. It validates a queue, a webhook or an inbound
 * endpoint before its topic is created.
 */
public final class PlannedTopic {

    private PlannedTopic() {}

    /** Whether the topic may be missing. */
    public static boolean isAssumed(HttpCall call) {
        boolean isAssumed = PlanRequest.flag(call.request(), "new_topic");
        if (isAssumed && !PlanRequest.of(call.request()).isDryRun()) {
            throw new ProblemException(
                    Problem.badRequest(
                            "new_topic applies only to a dry run: remove it, or add dry_run=true"));
        }
        return isAssumed;
    }
}
