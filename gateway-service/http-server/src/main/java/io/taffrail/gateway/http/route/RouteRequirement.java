package io.taffrail.gateway.http.route;

import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import org.jspecify.annotations.Nullable;

/** The authorization that a route requires. */
public sealed interface RouteRequirement {

    /** None: the route is public. */
    record Public() implements RouteRequirement {}

    /** Authentication, if it is enabled. */
    record Authenticated() implements RouteRequirement {}

    /**
     * A permission.
     *
     * @param variable the path variable that names the resource; null for the cluster
     */
    record Permission(Operation operation, ResourceKind kind, @Nullable String variable)
            implements RouteRequirement {}

    /**
     * Authentication. The response includes only the resources on which the caller has this
     * permission.
     */
    record Filtered(Operation operation, ResourceKind kind) implements RouteRequirement {}

    /** Authentication, and this permission on the resources that the body names. */
    record InBody(Operation operation, ResourceKind kind) implements RouteRequirement {}

    /**
     * Reads one of: {@code nothing}, {@code user}, {@code READ TOPIC topic}, {@code ALTER CLUSTER},
     * {@code listed DESCRIBE TOPIC}, {@code body CREATE TOPIC}.
     */
    static RouteRequirement parse(String text) {
        String[] words = text.strip().split("\\s+");
        return switch (words[0]) {
            case "nothing" -> new Public();
            case "user" -> new Authenticated();
            case "listed" ->
                    new Filtered(Operation.valueOf(words[1]), ResourceKind.valueOf(words[2]));
            case "body" -> new InBody(Operation.valueOf(words[1]), ResourceKind.valueOf(words[2]));
            default ->
                    new Permission(
                            Operation.valueOf(words[0]),
                            ResourceKind.valueOf(words[1]),
                            words.length > 2 ? words[2] : null);
        };
    }
}
