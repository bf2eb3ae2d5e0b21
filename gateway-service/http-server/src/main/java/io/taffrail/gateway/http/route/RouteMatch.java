package io.taffrail.gateway.http.route;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import java.util.List;

/** A route, and the decoded path of a request that matches it. */
public record RouteMatch(Route route, List<String> segments) {

    /** The value of a path variable. */
    public String get(String variable) {
        for (int i = 0; i < segments.size(); i++) {
            String segment = route.segments().get(i);
            if (Route.isVariable(segment)
                    && segment.length() == variable.length() + 2
                    && segment.startsWith(variable, 1)) {
                return segments.get(i);
            }
        }
        throw new IllegalArgumentException(route + " has no variable " + variable);
    }

    public String topic() {
        return get("topic");
    }

    public String group() {
        return get("group");
    }

    public int partition() {
        String text = get("partition");
        try {
            int partition = Integer.parseInt(text);
            if (partition >= 0) {
                return partition;
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        throw new ProblemException(
                Problem.badRequest("partition " + text + " is not a non-negative integer"));
    }
}
