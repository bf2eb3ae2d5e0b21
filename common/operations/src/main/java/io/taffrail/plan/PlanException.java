package io.taffrail.plan;

/** A position cannot be parsed, or a plan cannot be made or applied. The message is for users. */
public final class PlanException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** Determines the HTTP status. */
    public enum Kind {
        INVALID,
        NOT_FOUND,
        /** The target is no longer what the plan or the token names. */
        CHANGED
    }

    private final Kind kind;

    PlanException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    static PlanException invalid(String format, Object... values) {
        return new PlanException(Kind.INVALID, format.formatted(values));
    }

    public Kind kind() {
        return kind;
    }
}
