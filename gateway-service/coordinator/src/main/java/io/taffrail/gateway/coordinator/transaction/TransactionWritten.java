package io.taffrail.gateway.coordinator.transaction;

import org.jspecify.annotations.Nullable;

/**
 * The new state of a transactional id.
 *
 * @param value null if the id is deleted
 */
public record TransactionWritten(String transactionalId, @Nullable Transaction value) {

    static TransactionWritten of(Transaction value) {
        return new TransactionWritten(value.transactionalId(), value);
    }
}
