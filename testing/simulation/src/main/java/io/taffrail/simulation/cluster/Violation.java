package io.taffrail.simulation.cluster;

import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * A checker's report that a guarantee does not hold. Only this failure counts as detecting a
 * planted bug.
 */
public final class Violation extends AssertionError {

    private static final long serialVersionUID = 1L;

    public Violation(String message, @Nullable Object... values) {
        super(values.length == 0 ? message : message.formatted(values));
    }

    public static void require(boolean holds, String message) {
        if (!holds) {
            throw new Violation(message);
        }
    }

    /**
     * Returns the violation that failed a future, or wraps any other failure in a plain assertion
     * error.
     */
    public static AssertionError unwrap(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof Violation violation ? violation : new AssertionError(failure);
    }
}
