package io.taffrail.gateway.rest.connection;

import io.taffrail.gateway.http.Problem;
import org.jspecify.annotations.Nullable;

/**
 * The maximum of open connections of one kind, and what it follows from.
 *
 * @param kind in the plural, as users know them
 * @param setting the name of the setting that says another bound
 */
public record ConnectionBound(String kind, String setting, int max, Cause cause) {

    /** What the bound follows from. */
    public enum Cause {
        SETTING,
        HEAP,
        FILES
    }

    /**
     * A configured maximum takes precedence, except over the number of files that the process may
     * open.
     *
     * @param inHeap how many the heap has room for
     * @param inFiles how many of the files that the process may open are for them
     */
    public static ConnectionBound of(
            String kind, String setting, @Nullable Integer given, int inHeap, int inFiles) {
        int wanted = given == null ? inHeap : given;
        if (wanted > inFiles) {
            return new ConnectionBound(kind, setting, inFiles, Cause.FILES);
        }
        return new ConnectionBound(
                kind, setting, wanted, given == null ? Cause.HEAP : Cause.SETTING);
    }

    /** The refusal of a further connection. */
    public Problem refusal() {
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
