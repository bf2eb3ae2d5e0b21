package io.taffrail.broker.storage.validation;

import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/** The batch that a producer sent directly before another, as far as this broker has seen it. */
@FunctionalInterface
public interface Predecessor {

    Predecessor NOT_REJECTED = () -> null;

    /**
     * The error for the later batch if the producer still has to retry the earlier one, otherwise
     * null. An error is returned only once, because the producer may give up the earlier batch.
     */
    @Nullable Rejection takeRejection();
}
