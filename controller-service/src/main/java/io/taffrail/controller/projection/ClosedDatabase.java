package io.taffrail.controller.projection;

import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;
import java.util.function.Consumer;
import org.h2.api.ErrorCode;

/**
 * Evicts pooled connections whose database H2 has closed, as it does after a write fails on a full
 * disk. Such a connection reports that it is valid but always fails. A new connection reopens the
 * database.
 */
final class ClosedDatabase implements SQLExceptionOverride {

    private final Consumer<SQLException> onFailure;

    /**
     * @param onFailure receives the failure of every statement
     */
    ClosedDatabase(Consumer<SQLException> onFailure) {
        this.onFailure = onFailure;
    }

    @java.lang.Override
    public Override adjudicate(SQLException failure) {
        onFailure.accept(failure);
        return failure.getErrorCode() == ErrorCode.DATABASE_IS_CLOSED
                ? Override.MUST_EVICT
                : Override.CONTINUE_EVICT;
    }
}
