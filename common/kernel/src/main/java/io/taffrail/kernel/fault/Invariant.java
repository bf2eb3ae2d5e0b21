package io.taffrail.kernel.fault;

/**
 * Assertions that stay enabled in production. A violated invariant is a bug, so it is never caught
 * to continue: the loop or node that owns the state stops and logs the values.
 */
public final class Invariant {

    private Invariant() {}

    /**
     * @param message a format string for {@link String#format}, naming the values
     */
    public static void check(boolean holds, String message, Object... values) {
        if (!holds) {
            throw new Broken(String.format(message, values));
        }
    }

    /** Thrown for a violated invariant; never caught to continue. */
    public static final class Broken extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        Broken(String message) {
            super(message);
        }
    }
}
