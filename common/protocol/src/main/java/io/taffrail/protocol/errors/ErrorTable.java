package io.taffrail.protocol.errors;

import io.taffrail.kernel.fault.ErrorCode;
import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Maps rejections to Kafka error codes by name. A rejection without an error of the same name fails
 * when this class is loaded, not when the rejection first occurs.
 */
public final class ErrorTable {

    private static final Map<ErrorCode, Errors> BY_REJECTION = table();
    private static final Map<Errors, ErrorCode> BY_ERROR = inverse();

    private ErrorTable() {}

    public static Errors error(ErrorCode rejection) {
        return BY_REJECTION.getOrDefault(rejection, Errors.UNKNOWN_SERVER_ERROR);
    }

    public static short code(ErrorCode rejection) {
        return error(rejection).code();
    }

    /** The rejection for an error code in another node's response; null for success. */
    public static @Nullable ErrorCode rejection(short code) {
        Errors error = Errors.forCode(code);
        if (error == Errors.NONE) {
            return null;
        }
        return BY_ERROR.getOrDefault(error, ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    private static Map<ErrorCode, Errors> table() {
        Map<ErrorCode, Errors> table = new EnumMap<>(ErrorCode.class);
        for (ErrorCode rejection : ErrorCode.values()) {
            table.put(rejection, Errors.valueOf(rejection.name()));
        }
        return table;
    }

    private static Map<Errors, ErrorCode> inverse() {
        Map<Errors, ErrorCode> inverse = new EnumMap<>(Errors.class);
        BY_REJECTION.forEach((rejection, error) -> inverse.put(error, rejection));
        return inverse;
    }
}
