package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.errors.ErrorTable;
import org.jspecify.annotations.Nullable;

/**
 * The error code and message of a response.
 *
 * @param code 0 for success
 * @param message null for success
 */
record ResponseError(short code, @Nullable String message) {

    static final ResponseError NONE = new ResponseError((short) 0, null);

    static ResponseError of(CommandReply reply) {
        return reply instanceof Rejected rejected ? of(rejected.rejected()) : NONE;
    }

    static ResponseError of(Rejection rejection) {
        return new ResponseError(ErrorTable.code(rejection.reason()), rejection.message());
    }

    static ResponseError of(ErrorCode reason, String message) {
        return of(new Rejection(reason, message));
    }
}
