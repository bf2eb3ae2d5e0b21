package io.taffrail.copy.kafka;

import java.io.IOException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The result for one of the partitions, topics or groups of a request.
 *
 * @param value has no meaning after most errors
 */
public record Outcome<T>(short errorCode, @Nullable String message, T value) {

    public boolean hasFailed() {
        return errorCode != Errors.NONE.code();
    }

    public boolean isRetriable() {
        return Errors.forCode(errorCode).exception() instanceof RetriableException;
    }

    public boolean isUnknownGroup() {
        return errorCode == Errors.GROUP_ID_NOT_FOUND.code();
    }

    public boolean isOutOfRange() {
        return errorCode == Errors.OFFSET_OUT_OF_RANGE.code();
    }

    /** Whether the partition only accepts producers, as it does after a promotion. */
    public boolean isWritableByProducers() {
        return errorCode == Errors.INVALID_TOPIC_EXCEPTION.code();
    }

    public String reason() {
        return Router.reason(errorCode, message);
    }

    /** Throws an {@link IOException} for a retriable error, and fails the run for any other. */
    public T orThrow() throws IOException {
        Router.check(errorCode, message);
        return value;
    }
}
