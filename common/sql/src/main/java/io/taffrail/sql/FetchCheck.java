package io.taffrail.sql;

import java.lang.reflect.Method;
import java.sql.SQLException;
import org.duckdb.DuckDBChunkedResult;

/** A failed fetch looks like the end of a result, and the driver's check for it is not public. */
final class FetchCheck {

    private final Method checkError;

    /**
     * @throws SqlFailure if the driver's class lacks the check
     */
    FetchCheck(Class<?> results) {
        try {
            checkError = results.getDeclaredMethod("checkError");
        } catch (NoSuchMethodException e) {
            throw new SqlFailure(
                    "This DuckDB driver has no method %s.checkError(), so it cannot report a failed query. Use the driver of this release."
                            .formatted(results.getName()),
                    e);
        }
        checkError.setAccessible(true);
    }

    void requireSuccess(DuckDBChunkedResult chunks) throws SQLException {
        try {
            checkError.invoke(chunks);
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof SQLException failure ? failure : new SQLException(e);
        }
    }
}
