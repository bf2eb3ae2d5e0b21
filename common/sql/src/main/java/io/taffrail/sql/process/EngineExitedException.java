package io.taffrail.sql.process;

/**
 * The engine process exited before the statement had a result. The next statement gets a new
 * process.
 */
public final class EngineExitedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    EngineExitedException(Throwable cause) {
        super("the SQL engine exited: run the statement again, or use taffrail sql", cause);
    }
}
