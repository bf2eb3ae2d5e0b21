package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.protocol.errors.ErrorTable;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Converts error codes and connection failures to rejections. */
final class CallErrors {

    private CallErrors() {}

    /** The rejection for an error code other than NONE. */
    static <T> CallResult<T> of(short code, @Nullable String message, String what) {
        ErrorCode reason = ErrorTable.rejection(code);
        return CallResult.failure(
                reason == null ? ErrorCode.UNKNOWN_SERVER_ERROR : reason,
                message == null || message.isEmpty()
                        ? what + ": " + Errors.forCode(code).message()
                        : message);
    }

    /** As above, for a message that does not say what was requested. */
    static <T> CallResult<T> withDetail(short code, @Nullable String detail, String what) {
        return of(code, detail == null ? null : what + ": " + detail, what);
    }

    /** The node did not respond, so the outcome of the request is unknown. */
    static <T> CallResult<T> unreachable(Throwable failure, String what) {
        OwnProcess.exitIfOutOfMemory(failure);
        Throwable cause = failure;
        // A plain wrapper exception has the cause's class name in its message.
        while (cause.getCause() != null
                && (cause instanceof CompletionException
                        || cause.getCause().toString().equals(cause.getMessage()))) {
            cause = cause.getCause();
        }
        if (cause instanceof ApiException known) {
            // The request was never sent, because an access rule rejected it.
            return of(Errors.forException(known).code(), known.getMessage(), what);
        }
        String why = cause.getMessage() == null ? "the connection was closed" : cause.getMessage();
        return CallResult.failure(ErrorCode.NETWORK_EXCEPTION, what + ": " + why);
    }

    static boolean isError(short code) {
        return code != Errors.NONE.code();
    }
}
