package io.taffrail.gateway.http.route;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A row of the {@link RouteTable}.
 *
 * @param method {@code *} for every method
 * @param pattern in the syntax of Spring and OpenAPI
 * @param handler null if Spring finds the controller
 * @param parameters the query parameters
 * @param headers the supported ones among those that change the meaning of a write
 */
public record Route(
        String method,
        String pattern,
        List<String> segments,
        RouteRequirement requirement,
        @Nullable String handler,
        List<String> parameters,
        List<Inapplicable> inapplicable,
        List<String> headers,
        Set<Trait> traits,
        @Nullable Audited audit) {

    public enum Trait {
        /** Rejects unknown and repeated parameters. */
        STRICT,
        /** Ignores a parameter that looks misspelled, as the imitated product does. */
        LENIENT,
        /** Deletes or overwrites something, and supports a dry run. */
        DESTRUCTIVE,
        /** Rejects a body, in which a client might have put {@code dry_run}. */
        NO_BODY
    }

    /**
     * Query parameters that a client could expect to work on this route.
     *
     * @param unless the {@code name=value} with which they do apply
     */
    public record Inapplicable(List<String> names, @Nullable String unless, String advice) {}

    /**
     * @param variable the path variable that names the resource; null for the cluster
     */
    public record Audited(String kind, @Nullable String variable) {}

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    boolean matches(List<String> path) {
        return path.size() == segments.size() && matchesStart(path, path.size());
    }

    /** Compares the first segments of a path that has at least {@code count} of them. */
    boolean matchesStart(List<String> path, int count) {
        for (int i = count - 1; i >= 0; i--) {
            if (!isVariable(segments.get(i)) && !segments.get(i).equals(path.get(i))) {
                return false;
            }
        }
        return true;
    }

    static boolean isVariable(String segment) {
        return segment.startsWith("{");
    }

    @Override
    public String toString() {
        return method + " " + pattern;
    }
}
