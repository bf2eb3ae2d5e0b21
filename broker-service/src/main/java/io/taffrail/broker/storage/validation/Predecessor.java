package io.taffrail.broker.storage.validation;

import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/** The batches that a producer sent before another, as far as this broker has seen it. */
@FunctionalInterface
public interface Predecessor {

    Predecessor NOT_REJECTED = () -> null;

    /**
     * The error for the later batch if the producer still has to retry an earlier one, otherwise
     * null. A repeated batch gets none, because the producer may have given up the earlier one.
     */
    @Nullable Rejection takeRejection();
}
