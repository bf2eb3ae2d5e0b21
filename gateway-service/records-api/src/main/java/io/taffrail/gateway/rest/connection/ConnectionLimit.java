package io.taffrail.gateway.rest.connection;

import io.taffrail.gateway.http.Problem;
import org.jspecify.annotations.Nullable;

/**
 * The limit on open connections of one kind, and its source.
 *
 * @param kind the user-facing name of the connections, in the plural
 * @param setting the name of the setting that overrides the limit
 */
public record ConnectionLimit(String kind, String setting, int max, Cause cause) {

    /** What determines the limit. */
    public enum Cause {
        SETTING,
        HEAP,
        FILES
    }

    /**
     * A configured maximum takes precedence, but cannot exceed the open file limit.
     *
     * @param inHeap the number of connections that fit in the heap
     * @param inFiles their share of the process's open file limit
     */
    public static ConnectionLimit of(
            String kind, String setting, @Nullable Integer given, int inHeap, int inFiles) {
        int wanted = given == null ? inHeap : given;
        if (wanted > inFiles) {
            return new ConnectionLimit(kind, setting, inFiles, Cause.FILES);
        }
        return new ConnectionLimit(
                kind, setting, wanted, given == null ? Cause.HEAP : Cause.SETTING);
    }

    /** The error for a connection beyond the limit. */
    public Problem rejection() {
        String open = "the gateway has " + max + " " + kind + " open, ";
        return switch (cause) {
            case SETTING ->
                    new Problem(
                            429,
                            42901,
                            "too-many-" + kind,
                            "Too many " + kind,
                            open
                                    + "which is its limit: use another gateway, or increase "
                                    + setting,
                            true);
            case HEAP ->
                    Problem.overloaded(
                            open
                                    + "the most that its heap allows: use another gateway, or increase the heap (TAFFRAIL_HEAP); "
                                    + setting
                                    + " overrides this limit");
            case FILES ->
                    Problem.overloaded(
                            open
                                    + "the most that its open file limit allows: use another gateway, or increase that limit"
                                    + " (ulimit -n)");
        };
    }
}
