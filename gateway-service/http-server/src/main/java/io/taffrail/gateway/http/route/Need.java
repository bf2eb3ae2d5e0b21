package io.taffrail.gateway.http.route;

import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import org.jspecify.annotations.Nullable;

/** What a route needs of its caller. */
public sealed interface Need {

    /** Nothing: it is for everybody. */
    record Nothing() implements Need {}

    /** To have signed in, where that is asked for. */
    record User() implements Need {}

    /**
     * A right.
     *
     * @param variable the part of the path that names the resource; null for the cluster
     */
    record Right(Operation operation, ResourceKind kind, @Nullable String variable)
            implements Need {}

    /** To have signed in. The answer has what the caller has this right to. */
    record Listed(Operation operation, ResourceKind kind) implements Need {}

    /** To have signed in, and this right to what the body names. */
    record InBody(Operation operation, ResourceKind kind) implements Need {}

    /**
     * Reads one of: {@code nothing}, {@code user}, {@code READ TOPIC topic}, {@code ALTER CLUSTER},
     * {@code listed DESCRIBE TOPIC}, {@code body CREATE TOPIC}.
     */
    static Need parse(String text) {
        String[] words = text.strip().split("\\s+");
        return switch (words[0]) {
            case "nothing" -> new Nothing();
            case "user" -> new User();
            case "listed" ->
                    new Listed(Operation.valueOf(words[1]), ResourceKind.valueOf(words[2]));
            case "body" -> new InBody(Operation.valueOf(words[1]), ResourceKind.valueOf(words[2]));
            default ->
                    new Right(
                            Operation.valueOf(words[0]),
                            ResourceKind.valueOf(words[1]),
                            words.length > 2 ? words[2] : null);
        };
    }
}
