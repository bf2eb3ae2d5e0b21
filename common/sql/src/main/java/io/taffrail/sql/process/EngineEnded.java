package io.taffrail.sql.process;

/** The process of the engine is gone, and the statement has no answer. Another one gets its own. */
public final class EngineEnded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    EngineEnded(Throwable cause) {
        super("the SQL engine exited: run the statement again, or use taffrail sql", cause);
    }
}
