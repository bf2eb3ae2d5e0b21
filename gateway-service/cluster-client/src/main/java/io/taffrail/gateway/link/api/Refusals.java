package io.taffrail.gateway.link.api;

import io.taffrail.gateway.link.Answer;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.protocol.errors.ErrorTable;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Turns error codes and broken connections into refusals. */
final class Refusals {

    private Refusals() {}

    /** A refusal for an error code that is not NONE. */
    static <T> Answer<T> of(short code, @Nullable String message, String what) {
        Rejection reason = ErrorTable.rejection(code);
        return Answer.refused(
                reason == null ? Rejection.UNKNOWN_SERVER_ERROR : reason,
                message == null || message.isEmpty()
                        ? what + ": " + Errors.forCode(code).message()
                        : message);
    }

    /** The node did not answer; whether it did what was asked is not known. */
    static <T> Answer<T> unreachable(Throwable failure, String what) {
        OwnProcess.endIfOutOfMemory(failure);
        Throwable cause = failure;
        // One that only wraps another has the other's class in its message.
        while (cause.getCause() != null
                && (cause instanceof CompletionException
                        || cause.getCause().toString().equals(cause.getMessage()))) {
            cause = cause.getCause();
        }
        if (cause instanceof ApiException known) {
            // It was not asked at all: a rule has refused it.
            return of(Errors.forException(known).code(), known.getMessage(), what);
        }
        String why = cause.getMessage() == null ? "the connection was closed" : cause.getMessage();
        return Answer.refused(Rejection.NETWORK_EXCEPTION, what + ": " + why);
    }

    static boolean isError(short code) {
        return code != Errors.NONE.code();
    }
}
